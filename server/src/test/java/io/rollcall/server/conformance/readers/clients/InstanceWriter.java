package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.InstanceBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One instance of the service {@code orders}, with the client that registers it. */
public abstract class InstanceWriter {
    /** The ways to register. A new protocol adds its constant here. */
    public enum Kind {
        EUREKA,
        /** A Eureka client that never renews, such as SmallRye Stork. */
        LONG_LEASE,
        NACOS_HTTP,
        NACOS_GRPC,
        /** A user of the native API. Its instance begins as a persistent entry. */
        NATIVE;

        public boolean isNacos() {
            return this == NACOS_HTTP || this == NACOS_GRPC;
        }

        /** Creates a writer that begins at this node, if it stays with one. */
        public InstanceWriter create(String address, VirtualCluster cluster, int node, RandomGenerator random) {
            NodeChoice sticky = NodeChoice.sticky(cluster, node);
            return switch (this) {
                case EUREKA -> new EurekaWriter(this, address, sticky, RENEWAL_SECONDS, 30);
                case LONG_LEASE -> new EurekaWriter(this, address, sticky, Integer.MAX_VALUE, DAY_SECONDS);
                case NACOS_HTTP -> new NacosHttpWriter(address, NodeChoice.spread(cluster, random));
                case NACOS_GRPC -> NacosSdk.JAVA.writer(address, sticky);
                case NATIVE -> new NativeWriter(address, sticky);
            };
        }
    }

    /** Learns of the requests that a node has answered. */
    public interface Listener {
        default void registered(Claim claim) {}

        /** Also called if the node asks for a registration. */
        default void renewed(boolean isAccepted) {}
    }

    /** The interval that each registration in Eureka's format announces. */
    public static final int RENEWAL_SECONDS = 10;

    /** Longer than any run. */
    public static final int DAY_SECONDS = 86_400;

    public final Kind kind;

    /** The IP address, by which all readers know the instance. */
    public final String address;

    /** The documented seconds for which an ephemeral instance stays after its last renewal. */
    public final int leaseSeconds;

    final NodeChoice nodes;

    Claim claim = new Claim("UP", true, 1, "0", 0);
    boolean isPersistent;
    Listener listener = new Listener() {};

    private int revision;
    private long lastDirtyTimestamp;

    InstanceWriter(Kind kind, String address, NodeChoice nodes, int leaseSeconds) {
        this.kind = kind;
        this.address = address;
        this.nodes = nodes;
        this.leaseSeconds = leaseSeconds;
    }

    /** The path of the instance in the native API. */
    public String path() {
        return "/api/v1/instances/" + app() + "/" + id();
    }

    String app() {
        return "ORDERS";
    }

    String hostName() {
        return address;
    }

    String id() {
        return hostName() + ":8080";
    }

    /** Returns a registration that is newer than the last one. */
    InstanceBody nextBody() {
        lastDirtyTimestamp = Math.max(lastDirtyTimestamp + 1, nodes.cluster.time.millis());
        Map<String, String> metadata = metadata();
        metadata.put("weight", Integer.toString(claim.weight()));
        return InstanceBody.up(app(), id())
                // With this constant, all processes would look like one.
                .without("lastUpdatedTimestamp")
                .with("ipAddr", address)
                .with("hostName", hostName())
                .with("status", claim.status())
                .with("metadata", metadata)
                .with("lastDirtyTimestamp", lastDirtyTimestamp)
                .with("leaseInfo", Map.of("renewalIntervalInSecs", RENEWAL_SECONDS, "durationInSecs", leaseSeconds));
    }

    Map<String, String> metadata() {
        Map<String, String> metadata = claim.metadata();
        if (revision > 0) {
            metadata.put("revision", Integer.toString(revision));
        }
        return metadata;
    }

    long lastDirtyTimestamp() {
        return lastDirtyTimestamp;
    }

    public void reportTo(Listener next) {
        listener = next;
    }

    /** Lets a client with a connection read from it only every few seconds, which makes long waits cheaper. */
    public void readRarely() {}

    /** Whether nodes may connect to the instance's port. */
    public boolean getsConnects() {
        return false;
    }

    /** How much later than other clients this one may repeat a registration after a fault. */
    public int lateSeconds() {
        return 0;
    }

    /** Chooses the mode of the following requests. */
    public void setPersistent(boolean persistent) {
        isPersistent = persistent;
    }

    /** The documented seconds for which the instance stays without its client. */
    public int staysSeconds() {
        return isPersistent ? DAY_SECONDS : leaseSeconds;
    }

    /** Registers the instance, with other metadata at each call. After a failure, {@link #tick} repeats it. */
    public final void register() {
        revision++;
        send();
    }

    public final void register(Claim next) {
        claim = next;
        send();
    }

    abstract void send();

    /** Runs once a second, and renews. */
    public abstract void tick();

    /** Goes on after a silence. A Eureka client renews at once. */
    public void resume() {}

    /** Whether a paused node will still read a request, which may undo a cancel. */
    public final boolean hasUnreadRequests() {
        return nodes.hasUnreadRequests();
    }

    /** Closes the connections of the unread requests, so that they have no effect. */
    public final void abandonUnreadRequests() {
        nodes.hangUp();
    }

    /** Cancels the instance and ends the client. Returns whether a node has confirmed, and no older request can follow. */
    public final boolean cancel() {
        boolean isConfirmed = deregister() && !hasUnreadRequests();
        crash();
        return isConfirmed;
    }

    abstract boolean deregister();

    /** Returns the override and the cancel of a Java client that shuts down. Both name its newest registration. */
    public List<byte[]> shutdownRequests() {
        String rest = " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\nRollcall-Registration: "
                + lastDirtyTimestamp + "\r\n\r\n";
        String eureka = "/eureka/apps/ORDERS/" + id();
        return Stream.of("PUT " + eureka + "/status?value=OUT_OF_SERVICE", "DELETE " + eureka)
                .map(line -> (line + rest).getBytes(StandardCharsets.US_ASCII))
                .toList();
    }

    /** Ends the client without a cancel. Returns the documented seconds for which the instance stays without a fault. */
    public int crash() {
        return staysSeconds();
    }

    /** Loses the connection, and goes on at the next node. */
    public void disconnect() {
        nodes.leave();
    }

    /** The node that gets all renewals; empty if the client has no such node. */
    public Optional<VirtualNode> node() {
        return Optional.of(nodes.node());
    }

    /** The node that has answered the last request. */
    public VirtualNode lastNode() {
        return nodes.node();
    }

    /** Whether the next renewal may go to a node that has got none since that second, or since the client chose it. */
    public boolean mayRenewAtUnusedNode(long sinceSecond) {
        return false;
    }

    @Override
    public String toString() {
        return address + " (" + kind + ")";
    }
}
