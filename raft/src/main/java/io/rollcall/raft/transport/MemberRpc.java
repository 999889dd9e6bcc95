package io.rollcall.raft.transport;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.MemberAnswers.Decoder;
import io.rollcall.raft.transport.link.LinkPort;
import io.rollcall.raft.transport.link.LinkThreads;
import io.rollcall.raft.transport.link.MemberLink;
import io.rollcall.raft.transport.link.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Carries the engine's messages over one connection from each member to each other one. It replaces the engine's gRPC
 * transport. That transport takes about a third of a write's CPU time, and accounts for most of the classes that an
 * engine loads. Thread-safe.
 */
public final class MemberRpc implements RaftServerRpc, RaftServerAsynchronousProtocol {
    private static final Duration FIRST_LOOK_UP = Duration.ofSeconds(5);

    private final RaftServer server;
    private final RaftSettings settings;
    private final KnownHosts hosts;
    private final Wire wire;
    private final RequestGuard guard;
    private final Map<RaftPeerId, MemberLink> links = new ConcurrentHashMap<>();
    /** Whether a request has arrived from each known member since the last {@link #takeCall}. */
    private final Map<String, AtomicBoolean> calls = new ConcurrentHashMap<>();

    /** The senders of the log to the followers; empty unless this member leads. */
    private final Map<RaftPeerId, EntryAppender> appenders = new ConcurrentHashMap<>();

    private final ExecutorService writers = LinkThreads.pool("raft-writer");
    private final DurableAnswers durable;
    private final MemberRequests requests;
    private volatile @Nullable LinkPort port;

    MemberRpc(RaftServer server, TransportFactory factory) {
        this.server = server;
        this.settings = factory.settings();
        this.hosts = factory.hosts();
        this.wire = factory.wire(this::memberHosts);
        this.guard = factory.guard();
        this.durable = new DurableAnswers(server, settings.groupDirectory());
        this.requests = new MemberRequests(server, this, durable, factory);
    }

    public static MemberRpc of(RaftServer server) {
        return (MemberRpc) server.getServerRpc();
    }

    /** The part of the engine for the group that a request names. Fails if this member is not in that group. */
    public static RaftServer.Division division(RaftServer server, RaftRpcRequestProto request) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    @Override
    public RpcType getRpcType() {
        return TransportFactory.TYPE;
    }

    @Override
    public void start() throws IOException {
        if (settings.opensPort(hasOthersInLog())) {
            int number = settings.selfMember().orElseThrow().port();
            port = LinkPort.open(new InetSocketAddress(listeningAddress(settings, hosts), number), wire, requests);
        }
    }

    /** The engine reads its log before it starts the transport. */
    private boolean hasOthersInLog() throws IOException {
        Iterator<RaftGroupId> groups = server.getGroupIds().iterator();
        return groups.hasNext()
                && server.getDivision(groups.next()).getRaftConf().getAllPeers().stream()
                        .anyMatch(peer -> !peer.getId().equals(server.getId()));
    }

    public boolean hasPort() {
        return port != null;
    }

    /**
     * Resolves the address on which this member listens. Blocks for seconds if DNS hangs and the host has never been
     * resolved.
     */
    public static InetAddress listeningAddress(RaftSettings settings, KnownHosts hosts) throws IOException {
        return hosts.addresses(settings.listeningHost(), FIRST_LOOK_UP).get(0);
    }

    /** Returns the wildcard address, because the engine would do a reverse DNS look-up for any other. */
    @Override
    public InetSocketAddress getInetSocketAddress() {
        LinkPort open = port;
        return new InetSocketAddress(open == null ? 0 : open.number());
    }

    /** The address in the settings takes precedence. A member that they do not name is called at its newest address. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        List<RaftPeer> configured = RaftPeers.of(settings);
        List<RaftPeer> others = peers.stream()
                .filter(peer -> !peer.getId().equals(server.getId()))
                .map(peer -> RaftPeers.find(configured, peer.getId().toString()).orElse(peer))
                .filter(RaftPeers::hasAddress)
                .toList();
        for (RaftPeer peer : others) {
            Member member = RaftPeers.member(peer);
            hosts.prepare(member.host());
            calls.putIfAbsent(member.id(), new AtomicBoolean());
            links.computeIfAbsent(peer.getId(), id -> link(member)).moveTo(member.host(), member.port());
        }
    }

    /** The hosts in the settings, and those of the members that this one has learned of since. */
    private List<String> memberHosts() {
        return Stream.concat(
                        settings.members().stream().map(Member::host),
                        links.values().stream().map(MemberLink::host))
                .toList();
    }

    private MemberLink link(Member member) {
        return new MemberLink(
                settings.self(),
                member.id(),
                member.host(),
                member.port(),
                hosts,
                wire,
                writers,
                requests::notice,
                guard::fingerprint);
    }

    private Optional<MemberLink> findLink(RaftPeerId to) {
        return Optional.ofNullable(links.get(to));
    }

    public MemberLink link(RaftPeerId to) throws IOException {
        return findLink(to).orElseThrow(() -> new IOException("no address is known for the member " + to));
    }

    void leads(RaftPeerId follower, EntryAppender appender) {
        appenders.put(follower, appender);
    }

    void leadsNoMore(RaftPeerId follower, EntryAppender appender) {
        appenders.remove(follower, appender);
    }

    Optional<EntryAppender> appender(RaftPeerId follower) {
        return Optional.ofNullable(appenders.get(follower));
    }

    /** Whether the member has a connection to this one. */
    public boolean isCalledBy(String member) {
        LinkPort open = port;
        return open != null && open.isCalledBy(member);
    }

    void calledBy(String member) {
        AtomicBoolean called = calls.get(member);
        if (called != null) {
            called.set(true);
        }
    }

    /**
     * Whether the member has sent a request since this method was last called. Requests are tracked because a
     * connection that looks open may be dead.
     */
    public boolean takeCall(RaftPeerId member) {
        AtomicBoolean called = calls.get(member.toString());
        return called != null && called.getAndSet(false);
    }

    /** The index after the last entry of this member's log; 0 if it has no group yet. */
    public long nextIndex() throws IOException {
        Iterator<RaftGroupId> groups = server.getGroupIds().iterator();
        return groups.hasNext() ? server.getDivision(groups.next()).getRaftLog().getNextIndex() : 0;
    }

    /** Whether there is a connection to the member. */
    public boolean isReached(RaftPeerId member) {
        return findLink(member).filter(MemberLink::isOpen).isPresent();
    }

    /** Whether the member's process has ended. Blocks for a moment. */
    public boolean isGone(RaftPeerId member) {
        return findLink(member).filter(MemberLink::isGone).isPresent();
    }

    /** Ends the connection to a member, which may be dead. The next request opens another one. Never blocks. */
    public void reconnect(RaftPeerId member) {
        findLink(member).ifPresent(MemberLink::reconnect);
    }

    public boolean hasFollowers() {
        return !appenders.isEmpty();
    }

    /** Tells the followers what is committed, unless they know. */
    public void tellCommitted() {
        appenders.values().forEach(appender -> appender.commits().tellAll());
    }

    public CompletableFuture<RaftClientReply> write(RaftPeerId to, RaftClientRequest request) throws IOException {
        return MemberAnswers.call(
                link(to),
                MemberCall.WRITE,
                ClientProtoUtils.toRaftClientRequestProto(request),
                MemberAnswers::clientReply);
    }

    /** Waits for the answer. */
    private <T> T ask(RaftPeerId to, MemberCall call, MessageLite request, Decoder<T> answer, Duration within)
            throws IOException {
        MemberLink link = link(to);
        CompletableFuture<T> reply = MemberAnswers.call(link, call, request, answer);
        // Adding a member has no fixed timeout. The leader aborts the change if the member stops catching up.
        return call == MemberCall.SET_CONFIGURATION
                ? MemberAnswers.awaitWhileAlive(link, reply, within)
                : MemberAnswers.await(reply, within);
    }

    /** Asks another member about its group, or to change it, and waits for the answer. */
    public <T extends RaftClientReply> T ask(
            RaftClientRequest request, MemberCall call, MessageLite encoded, Decoder<T> answer, Duration within)
            throws IOException {
        T reply = ask(request.getServerId(), call, encoded, answer, within);
        if (!reply.isSuccess() && reply.getException() == null) {
            throw new IOException("the member " + request.getServerId() + " rejects the request without a reason");
        }
        return reply;
    }

    private <T> T askServer(RaftRpcRequestProto to, MemberCall call, MessageLite request, Decoder<T> answer)
            throws IOException {
        return ask(RaftPeerId.valueOf(to.getReplyId()), call, request, answer, Duration.ofSeconds(3));
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        durable.forceVote(request);
        return askServer(request.getServerRequest(), MemberCall.VOTE, request, RequestVoteReplyProto::parseFrom);
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return askServer(
                request.getServerRequest(),
                MemberCall.START_ELECTION,
                request,
                StartLeaderElectionReplyProto::parseFrom);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException("an EntryAppender sends the snapshots");
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("an EntryAppender sends the entries");
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("an EntryAppender sends the entries");
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return this;
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) throws IOException {
        MemberLink link = link(RaftPeerId.valueOf(request.getServerRequest().getReplyId()));
        return MemberAnswers.call(link, MemberCall.READ_INDEX, request, ReadIndexReplyProto::parseFrom);
    }

    @Override
    public void handleException(RaftPeerId member, Exception why, boolean reconnect) {
        if (reconnect) {
            reconnect(member);
        }
    }

    @Override
    public void close() throws IOException {
        LinkPort open = port;
        if (open != null) {
            open.close();
        }
        links.values().forEach(MemberLink::close);
        writers.shutdown();
    }
}
