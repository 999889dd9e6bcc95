package io.rollcall.server.conformance.readers.crashes;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The ports of a cluster's instances, by IP address. All nodes get the same result, and no socket is opened. */
public final class InstancePorts {
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private final Queue<String> connects = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Result blocked;

    /** Gives all connects this result; null ends that fault. */
    public void blockAll(@Nullable Result result) {
        blocked = result;
    }

    private Result resultOf(String address) {
        return Objects.requireNonNullElse(blocked, results.getOrDefault(address, Result.REFUSED));
    }

    public boolean fails(String address) {
        return resultOf(address) != Result.ACCEPTED;
    }

    public void set(String address, Result result) {
        results.put(address, result);
    }

    /** Must precede each move of the clock, because a restarted node has new ports. */
    public void attachTo(VirtualCluster cluster) {
        cluster.nodes()
                .forEach(node -> node.ports.answerOthers(target -> {
                    String address = target.getAddress().getHostAddress();
                    connects.add(address);
                    return resultOf(address);
                }));
    }

    /** Returns the addresses to which nodes have connected since the last call. */
    public List<String> takeConnects() {
        List<String> taken = new ArrayList<>();
        while (!connects.isEmpty()) {
            taken.add(connects.remove());
        }
        return taken;
    }
}
