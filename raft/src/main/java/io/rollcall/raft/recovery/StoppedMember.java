package io.rollcall.raft.recovery;

import io.rollcall.raft.disk.AppliedMark;
import io.rollcall.raft.disk.EngineFiles;
import io.rollcall.raft.disk.MemberFile;
import io.rollcall.raft.disk.ObstacleException;
import io.rollcall.raft.disk.SavedLog;
import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.StoreCopy;
import io.rollcall.raft.log.DamagedStoreException;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.MemberAt;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * What the data directory of a stopped member contains.
 *
 * @param cluster {@code raft.cluster} of its group
 * @param members its group as the member last knew it
 * @param term term of the last log entry
 * @param index index of the last log entry
 * @param applied index up to which the member had certainly written and applied its log; -1 if unknown
 * @param lastWrite time of the last write, by the clock of the node that sent it; empty if there was none
 * @param state includes the log entries that the member had not applied: the group may have acknowledged them
 */
public record StoppedMember(
        Path directory,
        String id,
        String cluster,
        List<MemberAt> members,
        long term,
        long index,
        long applied,
        Optional<Instant> lastWrite,
        StoreCopy state) {

    /** Reads the directory and changes nothing. Fails if there is no log, or if it is damaged. */
    static StoppedMember read(Path directory) throws IOException {
        Path file = directory.resolve(MemberFile.NAME);
        if (!Files.exists(file)) {
            throw new ObstacleException(directory
                    + " is not the directory of a node with persistent entries: there is no " + MemberFile.NAME
                    + " in it. Name the directory that has the name of the node, below its data-dir");
        }
        MemberFile.Owner owner = MemberFile.readOwner(file);
        Path group = RaftSettings.groupDirectory(directory, owner.cluster());
        SavedLog saved = SavedLog.read(group);
        TermIndex last = saved.last();
        if (last.getIndex() < 0) {
            throw new DamagedStoreException("there is no log in " + group);
        }
        StoreCopy state = saved.state();
        return new StoppedMember(
                directory,
                owner.member(),
                owner.cluster(),
                members(group, saved),
                last.getTerm(),
                last.getIndex(),
                new AppliedMark(directory).read().settled().getIndex(),
                lastWrite(state, saved.batches()),
                state);
    }

    private static Optional<Instant> lastWrite(StoreCopy state, List<Batch> batches) {
        LongStream entries = state.entries().stream().mapToLong(PersistentEntry::updatedAt);
        // A barrier has no time.
        LongStream commands = batches.stream().mapToLong(Batch::at).filter(at -> at > 0);
        return LongStream.concat(entries, commands).max().stream()
                .mapToObj(Instant::ofEpochMilli)
                .findFirst();
    }

    /** The newest configuration in the log, or else the one that the engine saved. */
    private static List<MemberAt> members(Path group, SavedLog saved) throws IOException {
        Path configuration = EngineFiles.configuration(group);
        Stream<LogEntryProto> known = saved.tail().stream();
        if (Files.exists(configuration)) {
            try (InputStream bytes = Files.newInputStream(configuration)) {
                known = Stream.concat(Stream.of(LogEntryProto.parseFrom(bytes)), known);
            }
        }
        return known.filter(LogEntryProto::hasConfigurationEntry)
                .reduce((older, newer) -> newer)
                .map(newest -> newest.getConfigurationEntry().getPeersList().stream()
                        .map(peer -> new MemberAt(peer.getId().toStringUtf8(), peer.getAddress()))
                        .toList())
                .orElse(List.of());
    }

    /** Whether this member has everything that the other one has. By Raft's rule, the later term decides first. */
    boolean isAsCompleteAs(StoppedMember other) {
        return term > other.term || (term == other.term && index >= other.index);
    }
}
