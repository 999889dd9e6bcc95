package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The ports of instances as a node sees them, without sockets. A port refuses unless a test sets it. Thread-safe. */
public final class VirtualPorts {
    /** The address of the node's machine. */
    public static final String OWN_ADDRESS = "192.0.2.77";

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
        return new PortConnector() {
            @Override
            public void connect(InetSocketAddress target, Consumer<Result> whenDone) {
                connects.merge(target, 1, Integer::sum);
                Result set = results.get(target);
                Result result = set == null ? others.apply(target) : set;
                loop.after(result == Result.UNANSWERED ? TIMEOUT : Duration.ZERO, () -> whenDone.accept(result));
            }

            @Override
            public boolean isOwn(InetAddress address) {
                return address.getHostAddress().equals(OWN_ADDRESS);
            }
        };
    }

    private static InetSocketAddress target(String address, int port) {
        return new InetSocketAddress(IpLiteral.read(address).orElseThrow(), port);
    }
}
