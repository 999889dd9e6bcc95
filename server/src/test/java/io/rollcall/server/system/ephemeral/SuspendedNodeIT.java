package io.rollcall.server.system.ephemeral;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of three nodes is suspended under Spring Cloud applications with default time-outs. They wait for its answer for
 * minutes before they use another node, and the other nodes must list all of them during that time.
 */
@Tag("system")
@LongRun
class SuspendedNodeIT {
    private static final int LEASE_SECONDS = 90;
    private static final int SUSPENDED_SECONDS = LEASE_SECONDS * 5 / 2;
    private static final int APPLICATIONS = 6;

    private static SpringClient application(int number, ProcessCluster cluster) {
        // Spring's client orders its list in its own way. Rotated lists spread the clients over the nodes.
        List<String> serviceUrls = new ArrayList<>(
                cluster.nodes.stream().map(RollcallProcess::serviceUrl).toList());
        Collections.rotate(serviceUrls, number);
        return SpringClient.withDefaults(
                String.join(",", serviceUrls),
                "shop-" + number,
                List.of(
                        "eureka.instance.lease-expiration-duration-in-seconds=" + LEASE_SECONDS,
                        "eureka.instance.lease-renewal-interval-in-seconds=" + LEASE_SECONDS / 5));
    }

    /** Returns how many instances renew at a node. */
    private static int homes(RollcallProcess node, RollcallProcess asked) {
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
        try (ProcessCluster cluster = new ProcessCluster(folder).start()) {
            Set<String> all = new TreeSet<>();
            for (int i = 0; i < APPLICATIONS; i++) {
                applications.add(application(i, cluster));
                all.add("shop-" + i + "-1");
            }

            cluster.awaitShown(all);
            Eventually.until(
                    "all applications have a home",
                    () -> cluster.nodes.stream()
                                    .mapToInt(node -> homes(node, cluster.b))
                                    .sum()
                            == APPLICATIONS);
            RollcallProcess busiest =
                    Collections.max(cluster.nodes, Comparator.comparingInt(node -> homes(node, cluster.b)));
            List<RollcallProcess> others = cluster.without(busiest);

            try (Watch watch = new Watch(others, all)) {
                busiest.pause();
                // The length of the pause is what this test is about.
                Eventually.pass(Duration.ofSeconds(SUSPENDED_SECONDS));
                watch.awaitLooks(SUSPENDED_SECONDS, others);
                watch.assertNothingLost(cluster::output);
                busiest.resume();
                cluster.awaitShown(all);
                watch.assertNothingLost(cluster::output);
            }
        } finally {
            applications.forEach(SpringClient::close);
        }
    }
}
