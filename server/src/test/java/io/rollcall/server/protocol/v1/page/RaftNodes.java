package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes a, b and c in this process, as one Raft group in real time. The caller waits for {@link #isWhole}. */
final class RaftNodes implements AutoCloseable {
    private static final List<String> NAMES = List.of("a", "b", "c");

    final LocalNode a;
    final LocalNode b;
    final LocalNode c;

    RaftNodes(Path folder) {
        List<Integer> ports = Ports.free(NAMES.size());
        String peers = ports.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));
        String members =
                NAMES.stream().map(name -> name + "@127.0.0.1:" + Ports.free()).collect(Collectors.joining(","));
        List<LocalNode> nodes = NAMES.stream()
                .map(name -> LocalNode.inRealTime(
                        "name=" + name,
                        "port=" + ports.get(NAMES.indexOf(name)),
                        "cluster-secret-file=" + RollcallProcess.secretFile(folder),
                        "peers=" + peers,
                        "health.allow=loopback",
                        "data-dir=" + folder.resolve(name),
                        "raft.members=" + members))
                .toList();
        a = nodes.get(0);
        b = nodes.get(1);
        c = nodes.get(2);
    }

    boolean isWhole() {
        return Stream.of(a, b, c).allMatch(LocalNode::isReadyAndLinked);
    }

    @Override
    public void close() {
        List.of(a, b, c).forEach(LocalNode::close);
    }
}
