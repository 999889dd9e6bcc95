package io.rollcall.raft.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/**
 * Speaks gRPC with members of version 1, which know nothing else. During a rolling upgrade a group has both kinds. All
 * of this starts with the first such member, because gRPC takes a second to start, and much memory. Guarded by itself.
 */
public final class GrpcMembers implements AutoCloseable {
    private final RaftServer server;
    private final Optional<MemberTls> tls;
    private final List<RaftPeer> members = new ArrayList<>();
    private @Nullable GrpcFactory factory;
    private @Nullable GrpcServicesImpl running;
    private @Nullable RaftClientRpc client;
    private boolean closed;

    GrpcMembers(RaftServer server, Optional<MemberTls> tls) {
        this.server = server;
        this.tls = tls;
    }

    synchronized void add(Collection<RaftPeer> peers) {
        for (RaftPeer peer : peers) {
            members.removeIf(known -> known.getId().equals(peer.getId()));
            members.add(peer);
        }
        if (running != null) {
            running.addRaftPeers(members);
        }
        if (client != null) {
            client.addRaftPeers(members);
        }
    }

    private GrpcFactory factory() {
        if (factory == null) {
            Parameters parameters = new Parameters();
            tls.ifPresent(files -> GrpcConfigKeys.TLS.setConf(parameters, files.config()));
            factory = new GrpcFactory(parameters);
        }
        return factory;
    }

    /** The engine's own transport between members. It listens on loopback, where {@link #address} is. */
    synchronized GrpcServicesImpl server() throws IOException {
        if (running == null) {
            if (closed) {
                throw new IOException("this member stops");
            }
            GrpcServicesImpl started = (GrpcServicesImpl) factory().newRaftServerRpc(server);
            started.addRaftPeers(members);
            started.start();
            running = started;
        }
        return running;
    }

    InetSocketAddress address() throws IOException {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                server().getInetSocketAddress().getPort());
    }

    synchronized RaftClientRpc client() {
        if (client == null) {
            RaftClientRpc made = factory().newRaftClientRpc(ClientId.randomId(), server.getProperties());
            made.addRaftPeers(members);
            client = made;
        }
        return client;
    }

    /** Blocks for seconds if the member is silent. */
    void reconnect(RaftPeerId member, Exception why) {
        GrpcServicesImpl started;
        RaftClientRpc made;
        synchronized (this) {
            started = running;
            made = client;
        }
        if (started != null) {
            started.handleException(member, why, true);
        }
        if (made != null) {
            made.handleException(member, why, true);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (running != null) {
            running.close();
        }
        if (client != null) {
            client.close();
        }
    }

    public static void configure(RaftProperties properties) {
        // Only for members of older releases, whose connections MemberRpc passes on to this port.
        GrpcConfigKeys.Server.setHost(
                properties, InetAddress.getLoopbackAddress().getHostAddress());
        GrpcConfigKeys.Server.setPort(properties, 0);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("16MB"));
        // By default, gRPC's snapshot chunk has the maximum message size, which leaves no space for the rest of the
        // message.
        Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("4MB"));
    }
}
