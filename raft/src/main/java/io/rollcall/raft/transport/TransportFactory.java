package io.rollcall.raft.transport;

import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.link.PlainWire;
import io.rollcall.raft.transport.link.TlsWire;
import io.rollcall.raft.transport.link.Wire;
import java.util.Optional;
import java.util.function.Consumer;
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
        RaftSettings settings, Optional<MemberTls> tls, Consumer<String> disconnected, RequestGuard guard)
        implements ServerFactory {
    /** The engine loads this class by its name, and the class finds this factory among the parameters. */
    private static final RpcType TYPE = RpcType.valueOf("io.rollcall.raft.MemberRpcType");

    /** Selects this transport, and returns the parameters for the engine. */
    public Parameters install(RaftProperties properties) {
        RaftConfigKeys.Rpc.setType(properties, TYPE);
        Parameters parameters = new Parameters();
        parameters.put(TYPE.name(), this, RpcFactory.class);
        return parameters;
    }

    Wire wire() {
        return tls.<Wire>map(files -> new TlsWire(
                        files.identity().keyManager(), files.trusted().trustManager()))
                .orElseGet(PlainWire::new);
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
