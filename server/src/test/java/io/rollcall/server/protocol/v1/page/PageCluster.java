package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes a, b and c in this process, which reach each other. */
final class PageCluster implements AutoCloseable {
    private static final List<String> NAMES = List.of("a", "b", "c");

    final VirtualTime time = new VirtualTime();
    final LocalNode a;
    final LocalNode b;
    final LocalNode c;

    /** @param withRaft runs the nodes in real time as one Raft group, and otherwise in virtual time */
    private PageCluster(Path folder, boolean withRaft, String... more) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "s".repeat(40));
        List<Integer> ports = Ports.free(6);
        List<LocalNode> nodes = new ArrayList<>();
        for (int i = 0; i < NAMES.size(); i++) {
            Map<String, String> settings = LocalNode.settings(more);
            settings.put("name", NAMES.get(i));
            settings.put("port", ports.get(i).toString());
            settings.put("cluster-secret-file", secret.toString());
            settings.put(
                    "peers",
                    ports.stream()
                            .limit(3)
                            .map(port -> "http://127.0.0.1:" + port)
                            .collect(Collectors.joining(",")));
            if (withRaft) {
                settings.put("data-dir", folder.resolve(NAMES.get(i)).toString());
                settings.put(
                        "raft.members",
                        IntStream.range(0, 3)
                                .mapToObj(member -> NAMES.get(member) + "@127.0.0.1:" + ports.get(3 + member))
                                .collect(Collectors.joining(",")));
            }
            nodes.add(
                    withRaft
                            ? LocalNode.inRealTime(settings)
                            : LocalNode.with(settings).on(time).start());
        }
        a = nodes.get(0);
        b = nodes.get(1);
        c = nodes.get(2);
    }

    static PageCluster inVirtualTime(Path folder, String... settings) throws IOException {
        PageCluster cluster = new PageCluster(folder, false, settings);
        cluster.time.passUntil("all links are up", cluster::isWhole);
        return cluster;
    }

    /** The caller waits for {@link #isWhole}. */
    static PageCluster withRaft(Path folder) throws IOException {
        return new PageCluster(folder, true);
    }

    boolean isWhole() {
        return List.of(a, b, c).stream()
                .allMatch(each -> each.node.notReadyBecause().isEmpty()
                        && each.node.report().missing().isEmpty());
    }

    @Override
    public void close() {
        List.of(a, b, c).forEach(LocalNode::close);
    }
}
