package io.rollcall.server.process;

import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs the nodes on loopback, with a {@link TcpProxy} for each direction between two nodes. */
public final class ProxyNetwork implements ClusterNetwork {
    private final List<Integer> ports = Ports.free(NODES.size());
    private final Map<String, TcpProxy> links = new LinkedHashMap<>();

    public ProxyNetwork() {
        for (String from : NODES) {
            for (String to : NODES) {
                if (!from.equals(to)) {
                    links.put(from + to, new TcpProxy(port(to)));
                }
            }
        }
    }

    @Override
    public int port(String node) {
        return ports.get(NODES.indexOf(node));
    }

    TcpProxy link(String from, String to) {
        return Objects.requireNonNull(links.get(from + to), () -> "no link from " + from + " to " + to);
    }

    @Override
    public String host(String node) {
        return "127.0.0.1";
    }

    @Override
    public String peer(String from, String to) {
        return "http://127.0.0.1:" + link(from, to).port();
    }

    @Override
    public void lose(String from, String to) {
        link(from, to).drop(TcpProxy.Way.THERE);
        link(to, from).drop(TcpProxy.Way.BACK);
    }

    @Override
    public void cut(String one, String other) {
        link(one, other).cut();
        link(other, one).cut();
    }

    @Override
    public void passRefusalsOf(String node) {
        NODES.stream()
                .filter(from -> !from.equals(node))
                .forEach(from -> link(from, node).close());
    }

    @Override
    public void reset() {
        links.values().forEach(TcpProxy::reset);
    }

    @Override
    public void delay(Duration by) {
        links.values().forEach(link -> link.delay(TcpProxy.Way.THERE, by));
    }

    @Override
    public void heal() {
        links.values().forEach(TcpProxy::heal);
    }

    @Override
    public void close() {
        links.values().forEach(TcpProxy::close);
    }
}
