package io.rollcall.raft.disk;

import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.StoreStatus.Disk;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the free space for the log. The engine stops if it cannot write its log. Writes are therefore refused while
 * there is still space for pending entries, snapshots and the engine's votes.
 */
public final class DiskWatch {
    private static final Logger log = LoggerFactory.getLogger(DiskWatch.class);

    private final Path directory;
    private final long leastBytes;
    private final RaftEnvironment.DiskSpace space;
    private volatile long usableBytes = -1;
    private volatile long usedBytes;

    public DiskWatch(Path directory, long leastBytes, RaftEnvironment.DiskSpace space) {
        this.directory = directory;
        this.leastBytes = leastBytes;
        this.space = space;
    }

    /** May block if the disk blocks. */
    public void check() {
        boolean before = disk().isNearlyFull();
        try {
            usableBytes = space.usableBytes(directory);
            usedBytes = size(directory);
        } catch (IOException unknown) {
            log.warn("the free space of {} cannot be read: {}", directory, unknown.toString());
            usableBytes = -1;
        }
        if (before != disk().isNearlyFull()) {
            log.warn("persistent entries: {}", whyFull().orElse("there is room on the disk again"));
        }
    }

    /** The size of all files in a directory. The engine may delete some of them meanwhile. */
    private static long size(Path directory) throws IOException {
        long[] bytes = new long[1];
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes[0] += attributes.size();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException deleted) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes[0];
    }

    public Disk disk() {
        return new Disk(usableBytes, leastBytes, usedBytes);
    }

    public Optional<String> whyFull() {
        Disk now = disk();
        return now.isNearlyFull()
                ? Optional.of("the disk of " + directory + " is nearly full: " + (now.usableBytes() >> 20)
                        + " MiB are left, and writes need " + (now.leastBytes() >> 20) + " MiB")
                : Optional.empty();
    }
}
