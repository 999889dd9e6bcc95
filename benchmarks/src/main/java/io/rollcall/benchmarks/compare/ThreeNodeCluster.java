package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.NodeGroup;
import io.rollcall.benchmarks.Server;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A cluster of three nodes of one side. {@link TcpProxy}s between them count all bytes.
 *
 * @param nodes A, B and C
 * @param carried returns the bytes sent between nodes so far
 */
record ThreeNodeCluster(List<Server> nodes, LongSupplier carried) implements AutoCloseable {
    Server a() {
        return nodes.get(0);
    }

    Server b() {
        return nodes.get(1);
    }

    Server c() {
        return nodes.get(2);
    }

    long cpuMillis() {
        return Server.cpuMillis(nodes);
    }

    static ThreeNodeCluster rollcall(CompareSettings settings) throws IOException {
        NodeGroup cluster = new NodeGroup(
                        settings.server(), settings.jvm(), NodeGroup.NAMES, NodeGroup.Links.COUNTED, name -> List.of())
                .start(NodeGroup.NAMES);
        return new ThreeNodeCluster(cluster.nodes(), cluster::carried);
    }

    static ThreeNodeCluster spring(CompareSettings settings, Reference reference) throws IOException {
        List<Integer> ports = Ports.free(3);
        List<TcpProxy> wires = new ArrayList<>();
        List<Server> nodes = new ArrayList<>();
        for (int port : ports) {
            List<TcpProxy> toOthers = ports.stream()
                    .filter(other -> other != port)
                    .map(TcpProxy::new)
                    .toList();
            wires.addAll(toOthers);
            String peers = toOthers.stream()
                    .map(wire -> "http://127.0.0.1:" + wire.port() + "/eureka/")
                    .collect(Collectors.joining(","));
            Map<String, String> properties = Map.of(
                    "eureka.client.service-url.defaultZone",
                    peers,
                    "eureka.server.my-url",
                    "http://localhost:1/eureka/",
                    "eureka.server.use-read-only-response-cache",
                    String.valueOf(nodes.size() < 2));
            nodes.add(reference.start(settings.jvm(), port, properties));
        }
        for (Server node : nodes) {
            node.awaitAnswer("/eureka/apps");
        }
        return new ThreeNodeCluster(
                nodes, () -> wires.stream().mapToLong(TcpProxy::bytes).sum());
    }

    @Override
    public void close() {
        nodes.forEach(Server::close);
    }
}
