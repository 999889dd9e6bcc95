package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.InstanceBody;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** One instance of the service {@code orders}, with the client that registers it. */
public abstract class InstanceWriter {
    /** The ways to register. A new protocol adds its constant here. */
    public enum Kind {
        EUREKA,
        /** A Eureka client that never renews, such as SmallRye Stork. */
        LONG_LEASE,
        NACOS_HTTP,
        NACOS_GRPC,
        PERSISTENT;

        /** Creates a writer that begins at this node, if it stays with one. */
        public InstanceWriter create(String address, VirtualCluster cluster, int node, RandomGenerator random) {
            NodeChoice sticky = NodeChoice.sticky(cluster, node);
            return switch (this) {
                case EUREKA -> new EurekaWriter(this, address, sticky, 10, 30);
                case LONG_LEASE -> new EurekaWriter(this, address, sticky, Integer.MAX_VALUE, DAY_SECONDS);
                case NACOS_HTTP -> new NacosHttpWriter(address, NodeChoice.spread(cluster, random));
                case NACOS_GRPC -> new NacosGrpcWriter(address, sticky);
                case PERSISTENT -> new PersistentWriter(address, sticky);
            };
        }
    }

    /** Longer than any run. */
    static final int DAY_SECONDS = 86_400;

    public final Kind kind;

    /** The IP address, by which all readers know the instance. */
    public final String address;

    /** The documented seconds for which the instance stays after its last renewal. */
    public final int leaseSeconds;

    final NodeChoice nodes;

    /** A value of the metadata. */
    int revision;

    InstanceWriter(Kind kind, String address, NodeChoice nodes, int leaseSeconds) {
        this.kind = kind;
        this.address = address;
        this.nodes = nodes;
        this.leaseSeconds = leaseSeconds;
    }

    /** The path of the instance in the native API. */
    public String path() {
        return "/api/v1/instances/ORDERS/" + id();
    }

    String id() {
        return address + ":8080";
    }

    InstanceBody body() {
        return InstanceBody.up("ORDERS", id())
                .with("ipAddr", address)
                .with("hostName", address)
                .with("metadata", Map.of("revision", Integer.toString(revision)));
    }

    /** Registers the instance, with other metadata at each call. After a failure, {@link #tick} repeats it. */
    public final void register() {
        revision++;
        send();
    }

    abstract void send();

    /** Runs once a second, and renews. */
    public abstract void tick();

    /** Cancels the instance and ends the client. Returns whether a node has confirmed, and no older request can follow. */
    public final boolean cancel() {
        boolean isConfirmed = deregister() && !nodes.hasUnreadRequests();
        crash();
        return isConfirmed;
    }

    abstract boolean deregister();

    /** Ends the client without a cancel. Returns the documented seconds for which the instance stays without a fault. */
    public int crash() {
        return leaseSeconds;
    }

    /** Loses the connection, and goes on at the next node. */
    public void disconnect() {
        nodes.leave();
    }

    /** The node that gets all renewals; empty if the client has no such node. */
    public Optional<VirtualNode> node() {
        return Optional.of(nodes.node());
    }

    /** Whether the client spreads its renewals, and some node has got none of them since that second. */
    public boolean mayRenewAtUnusedNode(long sinceSecond) {
        return false;
    }

    @Override
    public String toString() {
        return address + " (" + kind + ")";
    }
}
