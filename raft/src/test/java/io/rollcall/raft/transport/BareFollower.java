package io.rollcall.raft.transport;

import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.EngineProperties;
import io.rollcall.raft.engine.EngineSafeguards;
import io.rollcall.raft.engine.SnapshotStorage;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/**
 * The engine of the member n0 with the product's properties, without the store. The test plays the leader n1, and can make
 * the log wait for the disk. The engine starts no election by itself.
 */
final class BareFollower implements AutoCloseable {
    final RaftServer server;
    final RaftServer.Division division;
    final Path group;

    private final Semaphore disk = new Semaphore(1);
    private boolean hangs;

    BareFollower(Path directory) throws IOException {
        Stores stores = new Stores(directory, 3).election(Stores.NEVER);
        RaftSettings settings = stores.settings("n0", stores.members());
        RaftGroupId id = RaftGroupId.valueOf(settings.groupId());
        EngineSafeguards.install();
        group = settings.groupDirectory();
        RaftProperties properties = EngineProperties.of(settings);
        var transport = new TransportFactory(settings, Stores.hosts(), Optional.empty(), member -> {}, new NoGuard());
        server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("n0"))
                .setParameters(transport.install(properties))
                .setProperties(properties)
                .setOption(StartupOption.RECOVER)
                .setGroup(RaftGroup.valueOf(id, RaftPeers.of(settings)))
                .setStateMachine(new Machine())
                .build();
        server.start();
        division = server.getDivision(id);
    }

    /** A guard that checks nothing. The engine's transport needs a guard, but no member connects to that transport. */
    private static final class NoGuard implements RequestGuard {
        @Override
        public byte[] fingerprint() {
            return new byte[0];
        }

        @Override
        public Fitness fitness() {
            return new Fitness(true, 1);
        }

        @Override
        public void requireNoDivergence() {}

        @Override
        public void check(AppendEntriesRequestProto request, RaftServer engine) {}
    }

    private final class Machine extends BaseStateMachine {
        private final SnapshotStorage storage = new SnapshotStorage();

        @Override
        public void initialize(RaftServer engine, RaftGroupId id, RaftStorage files) throws IOException {
            getLifeCycle().startAndTransition(() -> {
                super.initialize(engine, id, files);
                storage.init(files);
            });
        }

        @Override
        public SnapshotStorage getStateMachineStorage() {
            return storage;
        }

        @Override
        public void pause() {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }

        @Override
        public void reinitialize() {
            setLastAppliedTermIndex(
                    Objects.requireNonNull(storage.loadLatestSnapshot()).getTermIndex());
        }

        /** The thread that writes the log calls this method before it forces entries. */
        @Override
        public CompletableFuture<Void> flush(long index) {
            disk.acquireUninterruptibly();
            disk.release();
            return CompletableFuture.completedFuture(null);
        }
    }

    void hangDisk() {
        disk.acquireUninterruptibly();
        hangs = true;
    }

    void awaitHang() {
        Eventually.until("the log waits for the disk", disk::hasQueuedThreads);
    }

    void resumeDisk() {
        if (hangs) {
            hangs = false;
            disk.release();
        }
    }

    RaftLog log() {
        return division.getRaftLog();
    }

    /** Passes a request to the engine alone. */
    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto.Builder request) throws IOException {
        return ((RaftServerAsynchronousProtocol) division).appendEntriesAsync(request.build());
    }

    RaftRpcRequestProto.Builder from(String member) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(member))
                .setReplyId(server.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()));
    }

    /** A heartbeat that names no previous entry and commits nothing. */
    AppendEntriesRequestProto.Builder heartbeat(long term) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from("n1"))
                .setLeaderTerm(term)
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX);
    }

    /** Entries of {@code term}. The entry before them is of term 1. */
    AppendEntriesRequestProto.Builder entries(long term, long first, long last) {
        AppendEntriesRequestProto.Builder request = heartbeat(term);
        if (first > 0) {
            request.setPreviousLog(TermIndex.valueOf(1, first - 1).toProto());
        }
        for (long index = first; index <= last; index++) {
            request.addEntries(LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(0)));
        }
        return request;
    }

    /** One of the two parts of the snapshot "ab" up to entry 9 of term 1. */
    InstallSnapshotRequestProto.Builder snapshotPart(String transfer, int number) {
        byte[] digest = MD5FileUtil.newMD5().digest("ab".getBytes(StandardCharsets.UTF_8));
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(from("n1"))
                .setLeaderTerm(1)
                .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                        .setRequestId(transfer)
                        .setRequestIndex(number)
                        .setTermIndex(TermIndex.valueOf(1, 9).toProto())
                        .setDone(number == 1)
                        .addFileChunks(FileChunkProto.newBuilder()
                                .setFilename("sm/snapshot.1_9")
                                .setOffset(number)
                                .setData(ByteString.copyFromUtf8("ab".substring(number, number + 1)))
                                .setFileDigest(ByteString.copyFrom(digest))
                                .setDone(number == 1)));
    }

    RequestVoteRequestProto voteRequest(String candidate, long term, boolean isPreVote) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(from(candidate))
                .setCandidateTerm(term)
                .setPreVote(isPreVote)
                .setCandidateLastEntry(TermIndex.valueOf(term, 100).toProto())
                .build();
    }

    /** The files of the group with matching names, relative to its directory. */
    List<String> files(String names) throws IOException {
        return Stores.files(group, names).stream()
                .map(file -> group.relativize(file).toString())
                .toList();
    }

    @Override
    public void close() throws IOException {
        resumeDisk();
        server.close();
    }
}
