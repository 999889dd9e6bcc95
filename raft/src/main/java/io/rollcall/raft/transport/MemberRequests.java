package io.rollcall.raft.transport;

import io.rollcall.raft.transport.link.LinkPort;
import io.rollcall.raft.transport.link.LinkPort.Answer;
import io.rollcall.raft.transport.link.Reception.Refusal;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupInfoRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.SetConfigurationRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TransferLeadershipRequestProto;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of other members with the engine. Requests for the log go to the group's part of the engine
 * directly: the engine's outer methods would pass each one to another thread and wait for it.
 */
final class MemberRequests implements LinkPort.Requests {
    private static final Logger log = LoggerFactory.getLogger(MemberRequests.class);

    /** Prefix of the reason if this member is starting. */
    static final String NOT_READY = "not ready: ";

    private final RaftServer server;
    private final MemberRpc rpc;
    private final DurableAnswers durable;
    private final Consumer<String> disconnected;
    private final RequestGuard guard;
    /** The sender of the last heartbeat or entries; null before the first one. */
    private volatile @Nullable Sender lastSender;

    private record Sender(RaftRpcRequestProto leader, long term, boolean isAdding) {}

    MemberRequests(RaftServer server, MemberRpc rpc, DurableAnswers durable, TransportFactory factory) {
        this.server = server;
        this.rpc = rpc;
        this.durable = durable;
        this.disconnected = factory.disconnected();
        this.guard = factory.guard();
    }

    @Override
    public Optional<Refusal> refusal(String caller, String wanted, byte[] payload) throws IOException {
        return guard.refusal(caller, wanted, payload);
    }

    @Override
    public void handle(String from, int kind, byte[] body, Answer answer) {
        rpc.calledBy(from);
        if (kind < 0) {
            notice(body);
            return;
        }
        try {
            answer(from, MemberCall.of(kind), body, answer);
        } catch (IOException | RuntimeException failed) {
            fail(answer, failed);
        }
    }

    /** Repeats the leader's heartbeat for the engine, because the real ones wait behind this request. */
    @Override
    public void arriving(String from, int kind) {
        rpc.calledBy(from);
        Sender last = lastSender;
        boolean isLog = kind == MemberCall.APPEND.kind() || kind == MemberCall.INSTALL_SNAPSHOT.kind();
        if (isLog && last != null && last.leader.getRequestorId().toStringUtf8().equals(from)) {
            notice(AppendEntriesRequestProto.newBuilder()
                    .setServerRequest(last.leader)
                    .setLeaderTerm(last.term)
                    .setInitializing(last.isAdding)
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build()
                    .toByteArray());
        }
    }

    @Override
    public void disconnected(String from) {
        disconnected.accept(from);
        // The member's next connection may have begun another transfer already.
        if (!rpc.isCalledBy(from)) {
            durable.disconnected(from);
        }
    }

    private void answer(String from, MemberCall call, byte[] body, Answer answer) throws IOException {
        guard.requireNoDivergence();
        switch (call) {
            case FINGERPRINT -> {
                Empty.parseFrom(body);
                answer.send(guard.fingerprint());
            }
            case FITNESS -> {
                Empty.parseFrom(body);
                answer.send(guard.fitness().toBytes());
            }
            case APPEND -> append(AppendEntriesRequestProto.parseFrom(body), answer);
            case VOTE -> send(answer, durable.vote(RequestVoteRequestProto.parseFrom(body)));
            case START_ELECTION ->
                send(answer, server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(body)));
            case INSTALL_SNAPSHOT -> send(answer, durable.install(InstallSnapshotRequestProto.parseFrom(body)));
            case READ_INDEX -> {
                ReadIndexRequestProto.parseFrom(body);
                rpc.appender(RaftPeerId.valueOf(from)).ifPresent(EntryAppender::triggerHeartbeat);
                send(answer, Empty.getDefaultInstance());
            }
            case LEADER_LOST -> {
                String leader = RaftPeerIdProto.parseFrom(body).getId().toStringUtf8();
                RaftRpcReplyProto.Builder reply = RaftRpcReplyProto.newBuilder().setSuccess(!rpc.isCalledBy(leader));
                // A request without a name is a liveness probe, which must not wait for the log's lock.
                long nextIndex = leader.isEmpty() ? 0 : rpc.nextIndex();
                send(answer, reply.setCallId(nextIndex).build());
            }
            case WRITE -> write(from, RaftClientRequestProto.parseFrom(body), answer);
            case GROUP_LIST -> {
                var request = ClientProtoUtils.toGroupListRequest(GroupListRequestProto.parseFrom(body));
                send(answer, server.getGroupListAsync(request), ClientProtoUtils::toGroupListReplyProto);
            }
            case GROUP_INFO -> {
                var request = ClientProtoUtils.toGroupInfoRequest(GroupInfoRequestProto.parseFrom(body));
                send(answer, server.getGroupInfoAsync(request), ClientProtoUtils::toGroupInfoReplyProto);
            }
            case SET_CONFIGURATION -> {
                var request = ClientProtoUtils.toSetConfigurationRequest(SetConfigurationRequestProto.parseFrom(body));
                send(answer, server.setConfigurationAsync(request), ClientProtoUtils::toRaftClientReplyProto);
            }
            case TRANSFER_LEADERSHIP -> {
                var request =
                        ClientProtoUtils.toTransferLeadershipRequest(TransferLeadershipRequestProto.parseFrom(body));
                send(answer, server.transferLeadershipAsync(request), ClientProtoUtils::toRaftClientReplyProto);
            }
        }
    }

    private void append(AppendEntriesRequestProto request, Answer answer) throws IOException {
        guard.check(request, server);
        lastSender = new Sender(request.getServerRequest(), request.getLeaderTerm(), request.getInitializing());
        send(answer, durable.append(request), reply -> reply);
    }

    /** The answer brings the news that the write is committed, for which the other member waits. */
    private void write(String from, RaftClientRequestProto request, Answer answer) throws IOException {
        RaftServer.Division division = MemberRpc.division(server, request.getRpcRequest());
        Optional<CommitNotices> commits = rpc.appender(RaftPeerId.valueOf(from)).map(EntryAppender::commits);
        commits.ifPresent(CommitNotices::writeBegins);
        CompletableFuture<?> _ = ((RaftClientAsynchronousProtocol) division)
                .submitClientRequestAsync(ClientProtoUtils.toRaftClientRequest(request))
                .whenComplete((reply, failure) -> {
                    commits.ifPresent(CommitNotices::writeEnds);
                    if (failure != null) {
                        fail(answer, failure);
                        return;
                    }
                    byte[] bytes =
                            ClientProtoUtils.toRaftClientReplyProto(reply).toByteArray();
                    commits.filter(notices -> reply.isSuccess())
                            .flatMap(notices -> notices.committed(reply.getLogIndex()))
                            .ifPresentOrElse(notice -> answer.send(bytes, notice), () -> answer.send(bytes));
                });
    }

    /** Handles a heartbeat that needs no answer. */
    void notice(byte[] body) {
        try {
            CompletableFuture<?> _ = durable.append(AppendEntriesRequestProto.parseFrom(body));
        } catch (IOException | RuntimeException failed) {
            log.debug("a heartbeat was of no use; the next one follows", failed);
        }
    }

    private static void send(Answer answer, MessageLite reply) {
        answer.send(reply.toByteArray());
    }

    private static <T> void send(Answer answer, CompletableFuture<T> reply, Function<T, MessageLite> encode) {
        CompletableFuture<?> _ = reply.whenComplete((value, failure) -> {
            if (failure == null) {
                send(answer, encode.apply(value));
            } else {
                fail(answer, failure);
            }
        });
    }

    private static void fail(Answer answer, Throwable failure) {
        IOException cause = MemberAnswers.failure(failure);
        answer.fail((cause instanceof ServerNotReadyException ? NOT_READY : "") + cause.getMessage());
    }
}
