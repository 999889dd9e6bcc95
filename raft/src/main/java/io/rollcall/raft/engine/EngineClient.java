package io.rollcall.raft.engine;

import io.rollcall.raft.agreement.Fingerprint;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.Fitness;
import io.rollcall.raft.transport.MemberAnswers;
import io.rollcall.raft.transport.MemberAnswers.Decoder;
import io.rollcall.raft.transport.MemberCall;
import io.rollcall.raft.transport.MemberRpc;
import io.rollcall.raft.transport.link.RefusedGreetingException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.GroupInfoRequest;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the members of the group: to this member's own engine directly, and to the others over the network.
 * Any thread may call. Methods that block say so.
 */
public final class EngineClient {
    /** How long the leader may be silent while it changes the members or hands over. */
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(30);

    private final RaftServer server;
    private final MemberRpc rpc;
    private final RaftGroupId group;
    private final RaftPeerId self;
    private final ClientId id = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    EngineClient(RaftServer server, RaftGroupId group) {
        this.server = server;
        this.rpc = MemberRpc.of(server);
        this.group = group;
        this.self = server.getId();
    }

    public RaftPeerId self() {
        return self;
    }

    public boolean isSelf(RaftPeerId member) {
        return self.equals(member);
    }

    /** Returns a new call id. A retry with the same id counts as the same request. */
    public long nextCall() {
        return calls.incrementAndGet();
    }

    public CompletableFuture<RaftClientReply> write(RaftPeerId to, long call, byte[] batch) {
        RaftClientRequest request = request(to, call, Message.valueOf(ByteString.copyFrom(batch)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // The engine's outer method would pass the request to another thread and wait for it.
            return isSelf(to)
                    ? ((RaftClientAsynchronousProtocol) server.getDivision(group)).submitClientRequestAsync(request)
                    : rpc.write(to, request);
        } catch (IOException | RuntimeException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    private RaftClientRequest.Builder request(RaftPeerId to, long call, Message message) {
        return RaftClientRequest.newBuilder()
                .setClientId(id)
                .setServerId(to)
                .setGroupId(group)
                .setCallId(call)
                .setMessage(message);
    }

    /** Makes the leader send its commit index to this member now. The answer is not used. */
    public CompletableFuture<?> requestCommitIndex(RaftPeerId leader) {
        RaftClientRequest read = request(leader, nextCall(), Message.EMPTY)
                .setType(RaftClientRequest.readRequestType())
                .build();
        ReadIndexRequestProto request = ReadIndexRequestProto.newBuilder()
                .setServerRequest(serverRequest(self, leader))
                .setClientRequest(ClientProtoUtils.toRaftClientRequestProto(read))
                .build();
        try {
            return rpc.readIndexAsync(request);
        } catch (IOException | RuntimeException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    /** Sends a request and does not wait. */
    private <T> CompletableFuture<T> call(RaftPeerId to, MemberCall call, MessageLite request, Decoder<T> answer) {
        try {
            return MemberAnswers.call(rpc.link(to), call, request, answer);
        } catch (IOException noAddress) {
            return CompletableFuture.failedFuture(noAddress);
        }
    }

    /**
     * Asks another follower whether it has lost the leader. The result is false if that follower is the better candidate:
     * its log is longer, or equally long and its id sorts first.
     */
    public CompletableFuture<Boolean> wouldReplace(RaftPeerId follower, RaftPeerId leader) {
        Decoder<Boolean> agrees = bytes -> {
            RaftRpcReplyProto reply = RaftRpcReplyProto.parseFrom(bytes);
            long ahead = rpc.nextIndex() - reply.getCallId();
            boolean sortsFirst = self.toString().compareTo(follower.toString()) < 0;
            return reply.getSuccess() && (ahead > 0 || (ahead == 0 && sortsFirst));
        };
        return call(follower, MemberCall.LEADER_LOST, leader.getRaftPeerIdProto(), agrees);
    }

    /** Asks another member how well it could lead. */
    public CompletableFuture<Fitness> fitness(RaftPeerId member) {
        return call(member, MemberCall.FITNESS, Empty.getDefaultInstance(), Fitness::read);
    }

    /** Makes this follower ask for votes now. Its leader would send the same request to hand over. */
    public void startElection(RaftPeerId leader) throws IOException {
        TermIndex last = lastEntry();
        if (last != null) {
            server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(serverRequest(leader, self))
                    .setLeaderLastEntry(last.toProto())
                    .build());
        }
    }

    /** Asks whether another member would vote for this one after {@code term}: a pre-vote. It changes no term. */
    public CompletableFuture<Boolean> wouldVote(RaftPeerId voter, long term) {
        try {
            RequestVoteRequestProto.Builder request = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(serverRequest(self, voter))
                    .setCandidateTerm(term)
                    .setPreVote(true);
            TermIndex last = lastEntry();
            if (last != null) {
                request.setCandidateLastEntry(last.toProto());
            }
            Decoder<RequestVoteReplyProto> vote = RequestVoteReplyProto::parseFrom;
            return call(voter, MemberCall.VOTE, request.build(), vote)
                    .thenApply(reply -> reply.getServerReply().getSuccess() && reply.getTerm() <= term);
        } catch (IOException | RuntimeException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    private @Nullable TermIndex lastEntry() throws IOException {
        return server.getDivision(group).getRaftLog().getLastEntryTermIndex();
    }

    private RaftRpcRequestProto.Builder serverRequest(RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group));
    }

    /**
     * Asks another member for the state of its group; empty if it has none. Blocks for some seconds at most.
     *
     * @throws GroupMismatchException if it is a member of another group
     */
    public Optional<GroupInfoReply> groupInfo(RaftPeerId member) throws IOException {
        GroupListRequest list = new GroupListRequest(id, member, group, nextCall());
        List<RaftGroupId> groups = rpc.ask(
                        list,
                        MemberCall.GROUP_LIST,
                        ClientProtoUtils.toGroupListRequestProto(list),
                        bytes -> ClientProtoUtils.toGroupListReply(GroupListReplyProto.parseFrom(bytes)),
                        RaftSettings.TIME_LIMIT)
                .getGroupIds();
        if (groups.contains(group)) {
            GroupInfoRequest info = new GroupInfoRequest(id, member, group, nextCall());
            return Optional.of(rpc.ask(
                    info,
                    MemberCall.GROUP_INFO,
                    ClientProtoUtils.toGroupInfoRequestProto(info),
                    bytes -> ClientProtoUtils.toGroupInfoReply(GroupInfoReplyProto.parseFrom(bytes)),
                    RaftSettings.TIME_LIMIT));
        }
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        throw new GroupMismatchException(member + " is a member of " + groups + ", not of " + group);
    }

    /** Asks another member for the state of the group. Fails if it has not opened the group's log. */
    CompletableFuture<GroupInfoReplyProto> groupInfoAsync(RaftPeerId member) {
        MessageLite request =
                ClientProtoUtils.toGroupInfoRequestProto(new GroupInfoRequest(id, member, group, nextCall()));
        return call(member, MemberCall.GROUP_INFO, request, GroupInfoReplyProto::parseFrom);
    }

    /** Asks another member for its fingerprint. One that refuses this member's greeting sends it with the refusal. */
    public CompletableFuture<Fingerprint> fingerprint(RaftPeerId member) {
        return call(member, MemberCall.FINGERPRINT, Empty.getDefaultInstance(), Fingerprint::read)
                .exceptionally(failed -> fingerprintOfRefusal(member, MemberAnswers.failure(failed)));
    }

    private static Fingerprint fingerprintOfRefusal(RaftPeerId member, IOException failure) {
        try {
            if (failure instanceof RefusedGreetingException refused
                    && refused.refusal().member().equals(member.toString())) {
                return Fingerprint.read(refused.refusal().payload());
            }
            throw failure;
        } catch (IOException none) {
            throw new CompletionException(none);
        }
    }

    /** Asks {@code leader} to change the members. Blocks until new members have caught up or make no progress. */
    public RaftClientReply changeMembers(RaftPeerId leader, List<RaftPeer> from, List<RaftPeer> to) throws IOException {
        SetConfigurationRequest request = new SetConfigurationRequest(
                id,
                leader,
                group,
                nextCall(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .setServersInCurrentConf(from)
                        .setServersInNewConf(to)
                        .build());
        rpc.addRaftPeers(to);
        return isSelf(leader)
                ? server.setConfiguration(request)
                : rpc.ask(
                        request,
                        MemberCall.SET_CONFIGURATION,
                        ClientProtoUtils.toSetConfigurationRequestProto(request),
                        MemberAnswers::clientReply,
                        CHANGE_LIMIT);
    }

    /** Asks {@code leader} to transfer its leadership. Blocks for seconds. */
    public RaftClientReply transferLeadership(RaftPeerId leader, RaftPeerId to, long timeoutMillis) throws IOException {
        TransferLeadershipRequest request =
                new TransferLeadershipRequest(id, leader, group, nextCall(), to, timeoutMillis);
        return isSelf(leader)
                ? server.transferLeadership(request)
                : rpc.ask(
                        request,
                        MemberCall.TRANSFER_LEADERSHIP,
                        ClientProtoUtils.toTransferLeadershipRequestProto(request),
                        MemberAnswers::clientReply,
                        CHANGE_LIMIT);
    }

    /** Ends the leadership of this member without a successor. Blocks for seconds. */
    public void stepDown() throws IOException {
        require(server.transferLeadership(
                new TransferLeadershipRequest(id, self, group, nextCall(), null, CHANGE_LIMIT.toMillis())));
    }

    /** Creates the group on this member while the engine runs. Blocks. */
    void createGroup(RaftGroup created) throws IOException {
        require(server.groupManagement(GroupManagementRequest.newAdd(id, self, nextCall(), created, false)));
    }

    void allowElections(boolean allowed) throws IOException {
        require(server.leaderElectionManagement(
                allowed
                        ? LeaderElectionManagementRequest.newResume(id, self, group, nextCall())
                        : LeaderElectionManagementRequest.newPause(id, self, group, nextCall())));
    }

    private static void require(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException("the engine rejects a request of its own member", reply.getException());
        }
    }
}
