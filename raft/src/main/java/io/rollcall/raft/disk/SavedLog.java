package io.rollcall.raft.disk;

import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.SnapshotFile;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.log.LogTail;
import io.rollcall.raft.log.SnapshotName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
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
    /** Reads the log up to the index {@code upTo}, or to a torn end. */
    public static SavedLog read(Path group, long upTo) throws IOException {
        Optional<SnapshotName> newest = newestSnapshot(group);
        List<LogEntryProto> tail = new ArrayList<>();
        readTail(group, newest.map(SnapshotName::index).orElse(-1L), upTo, tail::add);
        return new SavedLog(newest, tail);
    }

    /** Reads the entries after the index {@code after}, with one file in memory at a time. */
    static void readTail(Path group, long after, long upTo, Consumer<LogEntryProto> reader) throws IOException {
        LogTail.read(group, EngineFiles.MAX_LOG_ENTRY_BYTES, after, upTo, entry -> reader.accept(parse(entry)));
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

    /** The newest complete snapshot. A snapshot is complete if its digest file exists. */
    static Optional<SnapshotName> newestSnapshot(Path group) throws IOException {
        return SnapshotName.in(group).stream()
                .filter(snapshot -> Files.exists(Path.of(snapshot.path() + ".md5")))
                .max(Comparator.comparingLong(SnapshotName::index));
    }

    /** Position of the last entry; its index is -1 if there is none. */
    public TermIndex last() {
        if (!tail.isEmpty()) {
            LogEntryProto last = tail.get(tail.size() - 1);
            return TermIndex.valueOf(last.getTerm(), last.getIndex());
        }
        return snapshot.map(saved -> TermIndex.valueOf(saved.term(), saved.index()))
                .orElse(TermIndex.INITIAL_VALUE);
    }

    /** The batches after the snapshot and up to the index {@code upTo}. */
    public List<Batch> batches(long upTo) {
        return tail.stream()
                .filter(entry -> entry.getIndex() <= upTo)
                .flatMap(entry -> batch(entry).stream())
                .toList();
    }

    /** Fills an empty table with the state at the index {@code upTo}. If that fails, the table stays empty. */
    public void restore(EntryTable table, long upTo) throws IOException {
        StoreCopy copy = snapshot.isPresent() ? SnapshotFile.read(snapshot.get().path()) : StoreCopy.EMPTY;
        List<Batch> batches = batches(upTo);
        if (snapshot.isPresent()) {
            table.replace(copy);
        }
        batches.forEach(table::apply);
    }
}
