package io.rollcall.server.conformance.readers.crashes;

import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The ports of a cluster's instances, by IP address. All nodes get the same result, and no socket is opened. */
public final class InstancePorts {
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private final Queue<String> connects = new ConcurrentLinkedQueue<>();

    public void set(String address, Result result) {
        results.put(address, result);
    }

    /** Must precede each move of the clock, because a restarted node has new ports. */
    public void attachTo(VirtualCluster cluster) {
        cluster.nodes()
                .forEach(node -> node.ports.answerOthers(target -> {
                    String address = target.getAddress().getHostAddress();
                    connects.add(address);
                    return results.getOrDefault(address, Result.REFUSED);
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
