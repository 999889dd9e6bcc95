package io.rollcall.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps other processes from using the data directory of a member. The system releases it if the process ends. */
public final class DirectoryLock {
    public static final String NAME = "raft-lock";

    private DirectoryLock() {}

    /** Throws {@link ObstacleException} if another process has the lock, or another store of this one. */
    public static Closeable acquire(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (isLocked(channel)) {
            return channel;
        }
        channel.close();
        throw new ObstacleException("a running node uses the data directory " + directory
                + ". Stop that node, or set another name or data-dir");
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException here) {
            return false;
        }
    }
}
