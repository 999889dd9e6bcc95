package io.rollcall.raft.engine;

import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.transport.MemberRpc;
import io.rollcall.raft.transport.RaftPeers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The state of the group as this member knows it: members, leader, term, and the followers' progress. Any thread may
 * call; no method blocks.
 *
 * <p>The addresses in the settings take precedence over those in the log, which may be outdated. So an operator can
 * move all members: stop them, change the settings, start them.
 */
public final class GroupState {
    private final RaftSettings settings;
    private final RaftServer server;
    private final RaftGroupId id;
    private final AtomicReference<RaftServer.@Nullable Division> division = new AtomicReference<>();

    GroupState(RaftSettings settings, RaftServer server, RaftGroupId id) {
        this.settings = settings;
        this.server = server;
        this.id = id;
    }

    void open() throws IOException {
        division.set(server.getDivision(id));
    }

    public boolean isOpen() {
        return division.get() != null;
    }

    private Optional<RaftServer.Division> division() {
        return Optional.ofNullable(division.get());
    }

    /** Whether the group's log is open or still to be opened. The engine closes it if it cannot write. */
    boolean isAlive() {
        return division().map(one -> one.getInfo().isAlive()).orElse(true);
    }

    /** The leader that accepts writes. Empty if no leader is known, or if this member leads but is not ready yet. */
    public Optional<RaftPeerId> leader() {
        return division().flatMap(one -> {
            if (one.getInfo().isLeader()) {
                return one.getInfo().isLeaderReady() ? Optional.of(server.getId()) : Optional.empty();
            }
            return Optional.ofNullable(one.getInfo().getLeaderId());
        });
    }

    /** Whether this member leads and accepts writes. */
    public boolean leads() {
        return leader().filter(server.getId()::equals).isPresent();
    }

    /** The leader, whether or not it accepts writes yet. */
    public Optional<String> leaderId() {
        return division().map(one -> one.getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    public Role role() {
        return division()
                .map(one -> Role.valueOf(one.getInfo().getCurrentRole().name()))
                .orElse(Role.NONE);
    }

    public long term() {
        return division().map(one -> one.getInfo().getCurrentTerm()).orElse(0L);
    }

    /** Whether this member has an entry or a snapshot on its disk. */
    public boolean hasLog() {
        return division().filter(one -> one.getRaftLog().getFlushIndex() >= 0).isPresent();
    }

    /** The index of the first log entry that is not on disk yet; empty if all entries are. */
    public OptionalLong unwrittenIndex() {
        return division()
                .map(RaftServer.Division::getRaftLog)
                .filter(log -> log.getFlushIndex() + 1 < log.getNextIndex())
                .map(log -> OptionalLong.of(log.getFlushIndex() + 1))
                .orElse(OptionalLong.empty());
    }

    /** The last index that any member has committed, as far as this one has heard; -1 if it knows none. */
    long committedIndex() {
        return division().stream()
                .flatMap(one -> one.getCommitInfos().stream())
                .mapToLong(CommitInfoProto::getCommitIndex)
                .max()
                .orElse(-1);
    }

    /** The current members; empty if the engine has not opened the group's log. */
    public List<RaftPeer> members() {
        return division()
                .map(one -> List.copyOf(one.getRaftConf().getCurrentPeers()))
                .orElse(List.of());
    }

    /** The current members, with the addresses from the settings where these name the member. */
    public List<RaftPeer> membersAsConfigured() {
        List<RaftPeer> configured = RaftPeers.of(settings);
        return members().stream()
                .map(peer -> RaftPeers.find(configured, peer.getId().toString())
                        .filter(RaftPeers::hasAddress)
                        .orElse(peer))
                .toList();
    }

    /** Whether this member and those that it has connected to are a majority, which can elect a leader. */
    public boolean reachesMajority() {
        List<RaftPeer> members = members();
        MemberRpc rpc = MemberRpc.of(server);
        long reached = members.stream()
                .map(RaftPeer::getId)
                .filter(member -> member.equals(server.getId()) || rpc.isReached(member))
                .count();
        return reached > members.size() / 2;
    }

    public long configurationIndex() throws IOException {
        return server.getDivision(id).getRaftConf().getLogEntryIndex();
    }

    /** Time since this follower received the last message from its leader; zero while it works on one. */
    public Duration leaderSilence() {
        return division()
                .map(one -> one.getInfo().getRoleInfoProto().getFollowerInfo())
                .filter(follower -> follower.getOutstandingOp() == 0)
                .map(follower -> Duration.ofMillis(follower.getLeaderInfo().getLastRpcElapsedTimeMs()))
                .orElse(Duration.ZERO);
    }

    /**
     * Members that do not answer. On the leader, these are the followers without an answer for {@code time}. If this
     * member knows no leader, these are all other members.
     */
    public List<RaftPeerId> silentFor(Duration time) {
        DivisionInfo info = division().map(RaftServer.Division::getInfo).orElse(null);
        if (info != null && info.isLeader()) {
            return followers(info).stream()
                    .filter(follower -> follower.getLastRpcElapsedTimeMs() >= time.toMillis())
                    .map(GroupState::id)
                    .toList();
        }
        return info == null || info.getLeaderId() != null
                ? List.of()
                : RaftPeers.without(members(), settings.self()).stream()
                        .map(RaftPeer::getId)
                        .toList();
    }

    private static List<ServerRpcProto> followers(DivisionInfo leading) {
        return leading.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    }

    private static RaftPeerId id(ServerRpcProto follower) {
        return RaftPeerId.valueOf(follower.getId().getId());
    }
}
