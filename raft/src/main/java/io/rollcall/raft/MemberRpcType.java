package io.rollcall.raft;

import io.rollcall.raft.link.PlainWire;
import io.rollcall.raft.link.TlsWire;
import io.rollcall.raft.link.Wire;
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

/** Makes the engine use {@link MemberRpc}. The engine finds this class by its name. */
final class MemberRpcType implements RpcType {
    private static final String KEY = MemberRpcType.class.getName();

    /**
     * What {@link MemberRpc} needs beside the engine's properties.
     *
     * @param disconnected receives the id of a member whose connection has ended
     */
    record Context(RaftSettings settings, Optional<MemberTls> tls, Consumer<String> disconnected, HistoryGuard guard) {
        Wire wire() {
            return tls.<Wire>map(files -> new TlsWire(
                            files.identity().keyManager(), files.trusted().trustManager()))
                    .orElseGet(PlainWire::new);
        }
    }

    static Parameters use(RaftProperties properties, Context context) {
        RaftConfigKeys.Rpc.setType(properties, new MemberRpcType());
        Parameters parameters = new Parameters();
        parameters.put(KEY, context, Context.class);
        return parameters;
    }

    @Override
    public String name() {
        return KEY;
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(this, parameters.getNonNull(KEY, Context.class));
    }

    private record Factory(MemberRpcType type, Context context) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public MemberRpc newRaftServerRpc(RaftServer server) {
            return new MemberRpc(type, server, context);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            return new EntryAppender(server, leader, follower, MemberRpc.of(server.getRaftServer()));
        }
    }
}
