package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes read a stand-in for the API server. */
@Tag("system")
class PodCopiesIT {
    /** The chart gives a node 1 GiB, and the image uses 60% of that for the heap. */
    private static final String CHARTS_HEAP = "-Xmx614m";

    @AutoClose
    private final NamespacedApiServer api;

    private final Path folder;

    PodCopiesIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        api = new NamespacedApiServer();
    }

    private static void awaitPods(RollcallProcess node, Set<String> ids) {
        Eventually.asserted(
                () -> assertThat(Set.copyOf(node.json("/eureka/apps").findValuesAsText("instanceId")))
                        .isEqualTo(ids));
    }

    /** Replaces all pods of 500 Services, and returns their names. */
    private Set<String> rollOut(int version) {
        Set<String> names = new HashSet<>();
        for (int service = 0; service < 500; service++) {
            String[] pods = new String[10];
            for (int replica = 0; replica < pods.length; replica++) {
                int number = names.size();
                String name = "service-%d-7c9d5b6f4%d-x7k2%d".formatted(service, version, replica);
                names.add(name);
                pods[replica] = """
        {'addresses':['10.%d.%d.%d'],'conditions':{'ready':true,'serving':true,'terminating':false},
        'targetRef':{'kind':'Pod','name':'%s','uid':'%s'},'nodeName':'worker-100','zone':'eu-west-1a'}""".formatted(version, number >> 8, number & 255, name, new UUID(version, number));
            }
            api.put("team-" + service % 50, "service-" + service, pods);
        }
        return names;
    }

    @Test
    void fifty_namespaces_with_5000_pods_fit_the_charts_heap_through_rollouts_and_a_lost_role() {
        String namespaces =
                IntStream.range(0, 50).mapToObj(number -> "team-" + number).collect(Collectors.joining(","));
        Set<String> first = rollOut(0);
        try (var node = new RollcallProcess(
                        api.setting(namespaces), "fallback=public=+pods", "remotes-poll=1s", "remember=true")
                .in(folder)
                .withJavaOptions(CHARTS_HEAP)
                .started()) {
            awaitPods(node, first);
            awaitPods(node, rollOut(1));
            Set<String> last = rollOut(2);
            awaitPods(node, last);

            api.forbid("team-7");
            Eventually.asserted(() ->
                    assertThat(node.cluster().at("/remotes/0/failure").asText()).contains("except team-7"));
            api.put("team-8", "new", pod(1));
            last.add("pod-1");
            awaitPods(node, last);

            JsonNode remote = node.cluster().at("/remotes/0");
            System.out.println(remote);
            assertThat(remote.required("usedBytes").asLong())
                    .isLessThan(remote.required("capacityBytes").asLong() / 2);
            assertThat(node.output()).doesNotContain("raise -Xmx", "OutOfMemoryError");
        }
    }

    @Test
    @LongRun
    void the_previous_release_and_this_one_use_each_others_copies() throws IOException {
        api.put("shop", "orders", pod(1), pod(2, "'terminating':true"));
        api.put("shop", "pay", pod(3, "'terminating':true"));
        Set<String> all = Set.of("pod-1", "pod-2", "pod-3");
        try (var refusing = new NamespacedApiServer();
                var cluster = new ProcessCluster(folder).with(refusing.setting("shop"), "fallback=public=+pods")) {
            cluster.a.with(api.setting("shop"));
            cluster.b.of(RollcallJar.LAST);
            cluster.start().nodes.forEach(node -> awaitPods(node, all));
            api.forbid("shop");
            cluster.nodes.forEach(RollcallProcess::stop);

            // Without a peer, each node has only the file of the other release.
            awaitPods(cluster.b.of(RollcallJar.CURRENT).started(), all);
            cluster.b.stop();
            awaitPods(cluster.a.of(RollcallJar.LAST).started(), all);

            // With another namespace, the node ignores its file, and needs the peer.
            awaitPods(cluster.c.with(refusing.setting("other")).started(), all);
        }
    }
}
