package io.rollcall.raft.disk;

import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.StoreStatus.Disk;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.apache.ratis.util.function.CheckedRunnable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the free space for the log. The engine stops if it cannot write its log. Writes are therefore refused while
 * there is still space for pending entries, snapshots and the engine's votes.
 *
 * <p>This class also detects a hanging disk, by timing short disk operations (see {@link #timed}). One thread runs
 * these operations; any thread may read the state.
 */
public final class DiskWatch {
    private static final Logger log = LoggerFactory.getLogger(DiskWatch.class);

    /**
     * The disk counts as stalled once a timed task has run for this long. A disk that is merely busy responds sooner.
     */
    static final Duration STALL = Duration.ofSeconds(5);

    /**
     * How often the size of the files is measured. It is done rarely, because only a metric needs the size, and listing
     * the files costs more than the rest of a check.
     */
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(10);

    private final Path directory;
    private final long leastBytes;
    private final RaftEnvironment.DiskSpace space;
    private final LongSupplier nanos;
    private volatile long usableBytes = -1;
    private volatile long usedBytes;
    private long sizedAtNanos;

    /** When the running task began; empty if none runs. */
    private volatile OptionalLong waitsSinceNanos = OptionalLong.empty();

    public DiskWatch(Path directory, long leastBytes, RaftEnvironment.DiskSpace space, LongSupplier nanos) {
        this.directory = directory;
        this.leastBytes = leastBytes;
        this.space = space;
        this.nanos = nanos;
    }

    /** Runs a task that takes long only if the disk hangs. Calls must not be nested. */
    public <E extends Exception> void timed(CheckedRunnable<E> task) throws E {
        long began = nanos.getAsLong();
        waitsSinceNanos = OptionalLong.of(began);
        try {
            task.run();
        } finally {
            if (isStalled()) {
                log.warn(
                        "the disk of {} responds again after {} s",
                        directory,
                        Duration.ofNanos(nanos.getAsLong() - began).toSeconds());
            }
            waitsSinceNanos = OptionalLong.empty();
        }
    }

    private boolean isStalled() {
        OptionalLong since = waitsSinceNanos;
        return since.isPresent() && nanos.getAsLong() - since.getAsLong() >= STALL.toNanos();
    }

    /** May block if the disk blocks. */
    public void check() {
        boolean before = disk().isNearlyFull();
        try {
            usableBytes = space.usableBytes(directory);
            if (usedBytes == 0 || nanos.getAsLong() - sizedAtNanos >= SIZE_INTERVAL.toNanos()) {
                usedBytes = size(directory);
                sizedAtNanos = nanos.getAsLong();
            }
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
        return new Disk(usableBytes, leastBytes, usedBytes, isStalled());
    }

    public Optional<String> whyFull() {
        Disk now = disk();
        return now.isNearlyFull()
                ? Optional.of("the disk of " + directory + " is nearly full: " + (now.usableBytes() >> 20)
                        + " MiB are left, and writes need " + (now.leastBytes() >> 20) + " MiB")
                : Optional.empty();
    }

    public Optional<String> whyStalled() {
        return isStalled() ? Optional.of("the disk of " + directory + " hangs") : Optional.empty();
    }
}
