package io.rollcall.raft.engine;

import io.rollcall.raft.disk.DiskWatch;
import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.engine.EntryMachine.Cut;
import io.rollcall.raft.entry.SnapshotFile;
import io.rollcall.raft.log.DurableFile;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots without blocking the apply thread: it copies the references to the entries under the machine's lock,
 * and writes the file while writes continue. Not thread-safe, except for {@link #taken}.
 */
public final class Snapshotter {
    private static final Logger log = LoggerFactory.getLogger(Snapshotter.class);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofHours(1);

    /**
     * A member that starts reads its snapshot and the log after it. Up to this size, the log costs little time compared
     * to the rest of a start.
     */
    private static final long MIN_LOG_BYTES = 16L << 20;

    private static final SnapshotRetentionPolicy KEEP_TWO = new SnapshotRetentionPolicy() {
        @Override
        public int getNumSnapshotsRetained() {
            return 2;
        }
    };

    private final RaftSettings settings;
    private final Path part;
    private long lastAtNanos;
    private long lastBytes;
    private final AtomicLong taken = new AtomicLong();
    private long notBeforeNanos;

    public Snapshotter(RaftSettings settings, long nowNanos) {
        this.settings = settings;
        this.part = settings.dataDir().resolve("raft-snapshot.part");
        this.lastAtNanos = nowNanos;
        this.notBeforeNanos = nowNanos;
    }

    /** Deletes the file of an interrupted snapshot. */
    public void clear() throws IOException {
        Files.deleteIfExists(part);
    }

    /** Takes a snapshot if one is due and the disk has room. After a failure, it logs the cause and pauses. */
    public void takeIfDue(Engine engine, DiskWatch disk, LongSupplier nanos) {
        if (!isDue(engine, nanos.getAsLong()) || disk.disk().isNearlyFull()) {
            return;
        }
        try {
            take(engine, disk.disk(), nanos.getAsLong());
        } catch (IOException | RuntimeException failed) {
            if (Failures.isBug(failed)) {
                log.error("taking a snapshot of the persistent entries failed", failed);
            } else {
                log.warn(
                        "no snapshot of the persistent entries, so their log grows; the next try is in a minute: {}",
                        Failures.reason(failed));
            }
            notBeforeNanos = nanos.getAsLong() + RETRY_DELAY.toNanos();
        }
    }

    private boolean isDue(Engine engine, long nowNanos) {
        EntryMachine machine = engine.machine();
        long behind = machine.appliedIndex() - machine.snapshotIndex();
        boolean isPossible = behind > 0 && machine.appliedBytes() > 0 && nowNanos - notBeforeNanos >= 0;
        return isPossible
                && (behind >= settings.limits().snapshotAfterEntries()
                        || machine.appliedBytes() - lastBytes >= maxLogBytes(machine)
                        || nowNanos - lastAtNanos >= INTERVAL.toNanos());
    }

    private static long maxLogBytes(EntryMachine machine) {
        SingleFileSnapshotInfo last = machine.getStateMachineStorage().getLatestSnapshot();
        return maxLogBytes(last == null ? 0 : last.getFile().getFileSize());
    }

    /** In proportion to the last snapshot, so that a large one is not written again after few changes. */
    public static long maxLogBytes(long snapshotBytes) {
        return Math.max(MIN_LOG_BYTES, snapshotBytes / 2);
    }

    /**
     * Takes a snapshot, purges the log before it, and returns its seq. Blocks while the file is written.
     * Fails if the file would take the disk space that the log needs.
     */
    public long take(Engine engine, StoreStatus.Disk disk, long nowNanos) throws IOException {
        EntryMachine machine = engine.machine();
        long bytes = machine.appliedBytes();
        Cut now = machine.cut().orElse(null);
        if (now == null) {
            return 0;
        }
        if (now.at().getIndex() > machine.snapshotIndex()) {
            requireRoom(disk, SnapshotFile.bytesAbout(now.copy()));
            write(machine.getStateMachineStorage(), now);
            taken.incrementAndGet();
        }
        lastAtNanos = nowNanos;
        lastBytes = bytes;
        purge(machine);
        return now.copy().seq();
    }

    /** The engine's own request for a snapshot purges nothing unless an entry was applied after the last snapshot. */
    private static void purge(EntryMachine machine) throws IOException {
        machine.getStateMachineStorage().cleanupOldSnapshots(KEEP_TWO);
        RaftLog raftLog =
                machine.getServer().join().getDivision(machine.getGroupId()).getRaftLog();
        CompletableFuture<?> _ = raftLog.purge(machine.snapshotIndex());
    }

    private static void requireRoom(StoreStatus.Disk disk, long bytes) throws IOException {
        if (disk.usableBytes() >= 0 && disk.usableBytes() - bytes < disk.leastBytes()) {
            throw new IOException("a snapshot may take " + (bytes >> 20) + " MiB, " + (disk.usableBytes() >> 20)
                    + " MiB are left on the disk, and the log needs " + (disk.leastBytes() >> 20) + " MiB of them");
        }
    }

    private void write(SimpleStateMachineStorage storage, Cut cut) throws IOException {
        Path file =
                storage.getSnapshotFile(cut.at().getTerm(), cut.at().getIndex()).toPath();
        try {
            SnapshotFile.write(part, cut.copy());
            // The engine ignores a snapshot without a digest file, while a digest file without a snapshot does no harm.
            // So the digest is written first.
            MD5Hash digest = MD5FileUtil.computeMd5ForFile(part.toFile());
            MD5FileUtil.saveMD5File(file.toFile(), digest);
            DurableFile.move(part, file);
            storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, digest), cut.at()));
        } finally {
            // The log needs the disk space of an unfinished file.
            clear();
        }
    }

    public long taken() {
        return taken.get();
    }
}
