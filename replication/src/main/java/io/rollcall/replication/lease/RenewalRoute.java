package io.rollcall.replication.lease;

import io.rollcall.replication.record.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Another node that receives renewals of an instance too. Guarded by the {@code Replica}'s lock. Times are nanoseconds
 * of the {@link ActiveClock}.
 */
public final class RenewalRoute {
    /** Bounds the memory of a lease. The routes that were used last stay. */
    private static final int MOST = 8;

    private final NodeId node;
    private final long firstAt;
    private long lastAt;
    private boolean standsForAllPeers;

    private RenewalRoute(NodeId node, long now) {
        this.node = node;
        this.firstAt = now;
        this.lastAt = now;
    }

    /** Returns the routes after a use of {@code node}, which replaces its former incarnation. */
    static List<RenewalRoute> used(List<RenewalRoute> routes, NodeId node, long now) {
        for (RenewalRoute route : routes) {
            if (route.node.equals(node)) {
                route.lastAt = now;
                return routes;
            }
        }
        RenewalRoute added = new RenewalRoute(node, now);
        added.standsForAllPeers = routes.stream()
                .anyMatch(route -> route.standsForAllPeers && route.node.name().equals(node.name()));
        Stream<RenewalRoute> others = routes.stream()
                .filter(route -> !route.node.name().equals(node.name()))
                .sorted(Comparator.comparingLong(RenewalRoute::lastAt).reversed());
        return List.copyOf(Stream.concat(Stream.of(added), others).limit(MOST).toList());
    }

    /** Whether any incarnation of the node was the home, and so may have known routes through any other node. */
    public boolean standsForAllPeers() {
        return standsForAllPeers;
    }

    void standForAllPeers() {
        standsForAllPeers = true;
    }

    public NodeId node() {
        return node;
    }

    public long firstAt() {
        return firstAt;
    }

    public long lastAt() {
        return lastAt;
    }
}
