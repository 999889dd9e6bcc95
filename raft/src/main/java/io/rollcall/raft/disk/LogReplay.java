package io.rollcall.raft.disk;

import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.HeapTooSmallException;
import io.rollcall.raft.log.LogFile;
import io.rollcall.raft.log.SnapshotName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the entries that this member had applied when it stopped, from its own snapshot and log. It runs before the
 * engine, so that readers see these entries even while the other members are down. It changes no file.
 */
public final class LogReplay {
    private static final Logger log = LoggerFactory.getLogger(LogReplay.class);

    private LogReplay() {}

    /**
     * Fills an empty table, and returns the log index that it corresponds to; -1 if it stays empty. It reads the log twice
     * instead of keeping it, so that a start needs no more heap than the entries.
     *
     * @throws HeapTooSmallException if the entries do not fit. Do not start the engine then: it would stop at the same
     *     entry, and its buffers could exhaust the nearly full heap
     */
    public static long into(EntryTable table, Path group, AppliedMark.Positions applied) {
        AtomicLong restored = new AtomicLong(-1);
        try {
            table.reserveForLog(LogFile.heapFor(group));
            Optional<SnapshotName> snapshot = SavedLog.newestSnapshot(group);
            if (snapshot.isPresent()) {
                table.load(snapshot.get().path());
                restored.set(snapshot.get().index());
            }
            SavedLog.readTail(group, restored.get(), committed(group, restored.get(), applied), entry -> {
                SavedLog.batch(entry).ifPresent(table::apply);
                restored.set(entry.getIndex());
            });
        } catch (IOException | IllegalArgumentException unreadable) {
            log.info("this node lists its persistent entries only after Raft has started: {}", unreadable.getMessage());
        }
        return restored.get();
    }

    /** Last index in the log that is certainly committed, at least {@code snapshotIndex}. */
    private static long committed(Path group, long snapshotIndex, AppliedMark.Positions applied) throws IOException {
        AtomicLong committed = new AtomicLong(snapshotIndex);
        SavedLog.readTail(group, snapshotIndex, applied.last().getIndex(), entry -> {
            if (precedes(entry, applied.last()) || precedes(entry, applied.settled())) {
                committed.set(entry.getIndex());
            }
        });
        return committed.get();
    }

    /**
     * The disk may still have entries that the group has replaced, but none with the term of {@code applied} at or before
     * it, because the leader of that term wrote both.
     */
    private static boolean precedes(LogEntryProto entry, TermIndex applied) {
        return entry.getTerm() == applied.getTerm() && entry.getIndex() <= applied.getIndex();
    }
}
