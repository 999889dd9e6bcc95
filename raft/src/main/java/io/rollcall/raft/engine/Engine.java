package io.rollcall.raft.engine;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.raft.disk.Failures;
import io.rollcall.raft.disk.MemberFile.Bootstrap;
import io.rollcall.raft.log.SpareVote;
import io.rollcall.raft.log.VoteFile;
import io.rollcall.raft.model.LinkState;
import io.rollcall.raft.model.MemberCertificates;
import io.rollcall.raft.model.PeerSecurity.MutualTls;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.Fitness;
import io.rollcall.raft.transport.MemberRpc;
import io.rollcall.raft.transport.MemberTls;
import io.rollcall.raft.transport.RaftPeers;
import io.rollcall.raft.transport.TransportFactory;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of the Raft engine: the server with this member's log, the state of the group, and the client. */
public final class Engine {
    private static final Logger log = LoggerFactory.getLogger(Engine.class);

    private final RaftSettings settings;
    private final Optional<MemberTls> tls;
    private final RaftServer server;
    private final EntryMachine machine;
    private final GroupState group;
    private final EngineClient client;
    private final MemberWatch members;
    private final VoteFile vote;
    /** Log index of the newest configuration when this member learned of its removal; empty if it was not removed. */
    private volatile OptionalLong removedAfter = OptionalLong.empty();

    private Engine(RaftSettings settings, Optional<MemberTls> tls, RaftServer server, EntryMachine machine) {
        this.settings = settings;
        this.tls = tls;
        this.server = server;
        this.machine = machine;
        this.vote = new VoteFile(settings.groupDirectory());
        this.group = new GroupState(settings, server, groupId(settings));
        this.client = new EngineClient(server, groupId(settings));
        this.members = new MemberWatch(group, client, MemberRpc.of(server), machine.comparisons());
    }

    private static SpareVote spareVote(RaftSettings settings) {
        return new SpareVote(settings.dataDir(), settings.groupDirectory());
    }

    private static RaftGroupId groupId(RaftSettings settings) {
        return RaftGroupId.valueOf(settings.groupId());
    }

    /** The group as this member first knows it. A member that joins learns the other members from the leader. */
    private static RaftGroup group(RaftSettings settings, Bootstrap bootstrap) {
        return bootstrap == Bootstrap.FORMED
                ? RaftGroup.valueOf(groupId(settings), RaftPeers.of(settings))
                : RaftGroup.valueOf(groupId(settings));
    }

    /**
     * Blocks for a second or two.
     *
     * @param disconnected receives the id of a member whose connection has ended
     * @param bootstrap how this member began; empty if it has no data and that is not decided yet
     * @param removed whether the group has removed this member although its own log does not say so
     */
    public static Engine start(
            RaftSettings settings,
            KnownHosts hosts,
            HistoryGuard guard,
            Consumer<String> disconnected,
            Optional<Bootstrap> bootstrap,
            boolean removed)
            throws IOException {
        spareVote(settings).reserve();
        RaftProperties properties = EngineProperties.of(settings);
        if (removed) {
            EngineProperties.postponeFirstElection(properties);
        }
        Optional<MemberTls> tls =
                settings.security() instanceof MutualTls files ? Optional.of(MemberTls.open(files)) : Optional.empty();
        Parameters parameters = new TransportFactory(settings, hosts, tls, disconnected, guard).install(properties);
        RaftServer.Builder builder = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(settings.self()))
                .setProperties(properties)
                .setParameters(parameters)
                .setOption(StartupOption.RECOVER)
                .setStateMachineRegistry(_ -> guard.machine());
        bootstrap.ifPresent(how -> builder.setGroup(group(settings, how)));
        Engine engine = new Engine(settings, tls, builder.build(), guard.machine());
        try {
            engine.rpc().addRaftPeers(RaftPeers.of(settings));
            engine.server.start();
            if (bootstrap.isPresent()) {
                engine.group.open();
            }
            // An engine whose own log has the removal takes part in no election, and would refuse this request.
            if (removed && engine.isMember()) {
                engine.pauseElections();
            }
            return engine;
        } catch (IOException | RuntimeException failed) {
            engine.close();
            throw failed;
        }
    }

    public void createGroup(Bootstrap bootstrap) throws IOException {
        client.createGroup(group(settings, bootstrap));
        group.open();
    }

    /** Lets new connections use certificates that have been replaced since the last call. Blocks on the files. */
    public void refreshCertificates() {
        tls.ifPresent(MemberTls::refresh);
    }

    public MemberCertificates certificates() {
        return tls.map(files -> new MemberCertificates(
                        files.identity().inUse(), files.trusted().inUse()))
                .orElse(MemberCertificates.NONE);
    }

    public GroupState group() {
        return group;
    }

    public EngineClient client() {
        return client;
    }

    public MemberRpc rpc() {
        return MemberRpc.of(server);
    }

    public MemberWatch members() {
        return members;
    }

    public Fitness fitness() {
        return new Fitness(machine.hasRoom(), 1 + members.count(LinkState.UP));
    }

    public EntryMachine machine() {
        return machine;
    }

    /**
     * Keeps a member that its group has removed from asking for votes, because the leader would answer by closing the
     * engine of this member. Its own log may still name it as a member, if it was down at the time. It still follows a
     * leader that adds it again.
     */
    public void pauseElections() throws IOException {
        removedAfter = OptionalLong.of(group.configurationIndex());
        client.allowElections(false);
    }

    public void resumeElections() throws IOException {
        if (removedAfter.isPresent()) {
            client.allowElections(true);
            removedAfter = OptionalLong.empty();
        }
    }

    /** Whether this member is a voting member of its group, as far as it knows. */
    public boolean isMember() {
        try {
            OptionalLong removal = removedAfter;
            boolean isRemoved = removal.isPresent() && removal.getAsLong() == group.configurationIndex();
            return !isRemoved
                    && RaftPeers.find(group.members(), settings.self()).isPresent();
        } catch (IOException closed) {
            return false;
        }
    }

    /** Whether the group has removed this member. A member that was never added knows no group. */
    public boolean isRemoved() {
        return !group.members().isEmpty() && !isMember();
    }

    /** Whether the engine runs. It closes by itself if it cannot write. */
    public boolean isAlive() {
        return group.isAlive() && !server.getLifeCycleState().isClosingOrClosed();
    }

    /** After a failed write, the engine refuses every later one, even if the disk has space again. */
    public Optional<String> writeFailure() {
        try {
            return machine.logFailure().isEmpty() && vote.isTruncated()
                    ? Optional.of("its vote could not be written")
                    : machine.logFailure();
        } catch (IOException unreadable) {
            return Optional.of(String.valueOf(unreadable.getMessage()));
        }
    }

    /** Blocks for up to some seconds. */
    public void close() {
        try {
            server.close();
            // The term is unknown if the group has not opened.
            if (group.term() > 0) {
                spareVote(settings).repair(group.term(), settings.self());
            }
        } catch (IOException | RuntimeException failed) {
            log.warn("Raft stopped with an error: {}. The next start checks its log", Failures.reason(failed));
        }
    }
}
