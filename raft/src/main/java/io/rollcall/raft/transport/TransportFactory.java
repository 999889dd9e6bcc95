package io.rollcall.raft.transport;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.link.PlainWire;
import io.rollcall.raft.transport.link.TlsWire;
import io.rollcall.raft.transport.link.Wire;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Makes the engine use {@link MemberRpc} and {@link EntryAppender}.
 *
 * @param disconnected receives the id of a member whose connection has ended
 */
public record TransportFactory(
        RaftSettings settings,
        KnownHosts hosts,
        Optional<MemberTls> tls,
        Consumer<String> disconnected,
        RequestGuard guard)
        implements ServerFactory {
    private static final Wire.Timing TIMING = new Wire.Timing(2_000, 5_000, 100);

    static final RpcType TYPE = new MemberRpcType();

    /** The engine loads this class by its name, and the class finds the factory among the parameters. */
    record MemberRpcType() implements RpcType {
        @Override
        public String name() {
            return MemberRpcType.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.getNonNull(name(), RpcFactory.class);
        }
    }

    /** Selects this transport, and returns the parameters for the engine. */
    public Parameters install(RaftProperties properties) {
        RaftConfigKeys.Rpc.setType(properties, TYPE);
        Parameters parameters = new Parameters();
        parameters.put(TYPE.name(), this, RpcFactory.class);
        return parameters;
    }

    Wire wire(Supplier<List<String>> memberHosts) {
        return tls.<Wire>map(files -> new TlsWire(
                        files.identity().keyManager(), files.trusted().trustManager(), memberHosts, TIMING))
                .orElseGet(() -> new PlainWire(TIMING));
    }

    @Override
    public RpcType getRpcType() {
        return TYPE;
    }

    @Override
    public MemberRpc newRaftServerRpc(RaftServer server) {
        return new MemberRpc(server, this);
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        return new EntryAppender(server, leader, follower, MemberRpc.of(server.getRaftServer()));
    }
}
