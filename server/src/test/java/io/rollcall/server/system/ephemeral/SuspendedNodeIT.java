package io.rollcall.server.system.ephemeral;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of three nodes is suspended under Spring Cloud applications with default settings. They wait for its answer for
 * minutes before they use another node, and the other nodes must list all of them during that time. {@code
 * -Dsuspended.seconds=N} sets how long the node is suspended; below 100 s no default lease ends.
 */
@Tag("system")
class SuspendedNodeIT {
    private static final int SUSPENDED_SECONDS = Integer.getInteger("suspended.seconds", 300);
    private static final int APPLICATIONS = 6;

    private static SpringClient application(int number, ProcessCluster cluster) {
        // Spring's client orders its list in its own way. Rotated lists spread the clients over the nodes.
        List<String> serviceUrls = new ArrayList<>(
                cluster.nodes.stream().map(node -> node.url() + "/eureka/").toList());
        Collections.rotate(serviceUrls, number);
        return SpringClient.withDefaults(String.join(",", serviceUrls), "shop-" + number, List.of());
    }

    /** Returns how many instances renew at a node. */
    private static int homes(ClusterNode node, ClusterNode asked) {
        for (JsonNode each : asked.cluster().path("nodes")) {
            if (each.path("name").asText().equals(node.name())) {
                return each.path("homes").asInt();
            }
        }
        return 0;
    }

    @Test
    void no_application_of_a_suspended_node_is_missing_at_the_others(@TempDir Path folder) {
        List<SpringClient> applications = new ArrayList<>();
        try (ProcessCluster cluster = new ProcessCluster(new ProxyNetwork(), folder, "--data-dir", folder.toString())) {
            Set<String> all = new TreeSet<>();
            for (int i = 0; i < APPLICATIONS; i++) {
                applications.add(application(i, cluster));
                all.add("shop-" + i + "-1");
            }
            List<ClusterNode> others = List.of(cluster.b, cluster.c);
            Awaitility.await("all applications are registered, some of them at the first node")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> homes(cluster.a, cluster.b) > 0
                            && cluster.nodes.stream()
                                            .mapToInt(node -> homes(node, cluster.b))
                                            .sum()
                                    == APPLICATIONS);
            try (Watch watch = new Watch(others, all)) {
                cluster.a.pause();
                Eventually.pass(Duration.ofSeconds(SUSPENDED_SECONDS));
                watch.assertNothingLost(cluster::output);
                watch.assertLooks(SUSPENDED_SECONDS, others);
                cluster.a.goOn();
                cluster.awaitShown(all, Duration.ofMinutes(1));
                watch.assertNothingLost(cluster::output);
            }
        } finally {
            applications.forEach(SpringClient::close);
        }
    }
}
