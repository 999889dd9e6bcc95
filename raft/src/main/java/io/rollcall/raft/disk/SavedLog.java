package io.rollcall.raft.disk;

import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.log.LogFile;
import io.rollcall.raft.log.SnapshotName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** The newest snapshot of a member and the log entries after it, read from its disk. Reading changes no file. */
public record SavedLog(Optional<SnapshotName> snapshot, List<LogEntryProto> tail) {
    /** Reads the log up to its end, or to a torn entry. */
    public static SavedLog read(Path group) throws IOException {
        Optional<SnapshotName> newest = newestSnapshot(group);
        List<LogEntryProto> tail = new ArrayList<>();
        readTail(group, newest.map(SnapshotName::index).orElse(-1L), Long.MAX_VALUE, tail::add);
        return new SavedLog(newest, tail);
    }

    /**
     * Reads the entries after the index {@code after} and up to {@code upTo}, or to a gap or a torn end. One file is in
     * memory at a time.
     */
    static void readTail(Path group, long after, long upTo, Consumer<LogEntryProto> reader) throws IOException {
        long due = after + 1;
        for (LogFile file : LogFile.in(group)) {
            if (file.to() < due || file.from() > upTo) {
                continue;
            }
            long index = file.from();
            for (ByteBuffer entry : file.entries()) {
                if (index == due && index <= upTo) {
                    reader.accept(parse(entry));
                    due++;
                }
                index++;
            }
        }
    }

    /** The batch of an entry; empty for an entry of the engine. */
    static Optional<Batch> batch(LogEntryProto entry) {
        return entry.hasStateMachineLogEntry()
                ? Optional.of(BatchCodec.readBatch(
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()))
                : Optional.empty();
    }

    /** Copies the data of the entry once, where the usual way copies it twice. A log may have 100 MB. */
    private static LogEntryProto parse(ByteBuffer bytes) throws IOException {
        CodedInputStream from = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        from.enableAliasing(true);
        return LogEntryProto.parseFrom(from);
    }

    /** The newest snapshot, even without its digest file: the log before it may be purged. */
    static Optional<SnapshotName> newestSnapshot(Path group) throws IOException {
        return SnapshotName.in(group).stream().max(Comparator.comparingLong(SnapshotName::index));
    }

    /** Position of the last entry; its index is -1 if there is none. */
    public TermIndex last() {
        if (!tail.isEmpty()) {
            return TermIndex.valueOf(tail.getLast());
        }
        return snapshot.map(saved -> TermIndex.valueOf(saved.term(), saved.index()))
                .orElse(TermIndex.INITIAL_VALUE);
    }

    public List<Batch> batches() {
        return tail.stream().flatMap(entry -> batch(entry).stream()).toList();
    }

    /** The entries after all {@link #batches}, whether or not these were committed. */
    public StoreCopy state() throws IOException {
        EntryTable table = new EntryTable();
        if (snapshot.isPresent()) {
            table.load(snapshot.get().path());
        }
        batches().forEach(table::apply);
        return table.copy();
    }
}
