package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The ports of instances as a node sees them, without sockets. A port refuses unless a test sets it. Thread-safe. */
public final class VirtualPorts {
    private final Map<InetSocketAddress, Result> results = new ConcurrentHashMap<>();
    private final Map<InetSocketAddress, Integer> connects = new ConcurrentHashMap<>();
    private volatile Function<InetSocketAddress, Result> others = target -> Result.REFUSED;

    public void set(String address, int port, Result result) {
        results.put(target(address, port), result);
    }

    /** Decides about all ports that are not set. The node's loop calls the rule when a connect starts. */
    public void answerOthers(Function<InetSocketAddress, Result> rule) {
        others = rule;
    }

    public int connects(String address, int port) {
        return connects.getOrDefault(target(address, port), 0);
    }

    public int connects() {
        return connects.values().stream().mapToInt(Integer::intValue).sum();
    }

    PortConnector connector(Loop loop) {
        return (target, whenDone) -> {
            connects.merge(target, 1, Integer::sum);
            Result set = results.get(target);
            Result result = set == null ? others.apply(target) : set;
            loop.after(
                    result == Result.UNANSWERED ? PortConnector.TIMEOUT : Duration.ZERO, () -> whenDone.accept(result));
        };
    }

    private static InetSocketAddress target(String address, int port) {
        return new InetSocketAddress(IpLiteral.read(address).orElseThrow(), port);
    }
}
