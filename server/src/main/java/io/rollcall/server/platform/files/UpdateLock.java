package io.rollcall.server.platform.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps other processes from changing a file between reading and replacing it. The lock is on a hidden file beside it,
 * which stays: the file itself is replaced, and a lock on it would be lost. There is no lock if this user may not write
 * to that folder.
 */
public final class UpdateLock {
    private UpdateLock() {}

    /**
     * Waits until no other process holds the lock. Closing the result releases it.
     *
     * @param whenBusy called before waiting
     */
    public static Closeable of(Path file, Runnable whenBusy) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(
                    file.resolveSibling("." + file.getFileName() + ".lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
        } catch (FileSystemException notAllowed) {
            return () -> {};
        }
        if (channel.tryLock() == null) {
            whenBusy.run();
            channel.lock();
        }
        return channel;
    }
}
