package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.client.ServiceInstance;

/** The one scenario with the real jar that each build runs: three processes replicate, serve Spring, and store an entry. */
class JarIT {
    private static final Duration LEASE = Duration.ofHours(1);

    @AutoClose
    private ProcessCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) {
        cluster = new ProcessCluster(folder)
                .persistent()
                .with("limits.body-time=5m")
                .start();
    }

    private void awaitEverywhere(String id, boolean isShown) {
        cluster.nodes.forEach(node ->
                Eventually.asserted(() -> assertThat(node.instances().map(ids -> ids.contains(id)))
                        .as("%s at %s", id, node)
                        .contains(isShown)));
    }

    /** Returns the status of the first answer. A node closes a connection that a stalled client leaves unused. */
    private static int status(ShowsInstances node, String method, String path, String json) {
        return Eventually.present(
                "an answer",
                () -> Optional.of(node.trySend(method, path, json, Eventually.PATIENCE)
                                .status())
                        .filter(status -> status != 0));
    }

    @Test
    void three_nodes_replicate_serve_spring_and_store_an_entry() {
        assertReplicates();
        assertServesSpring();
        assertStoresEntry();
    }

    private void assertReplicates() {
        FleetInstance instance = FleetInstance.of("replicated", LEASE);

        assertThat(status(cluster.a, "POST", "/eureka/apps/FLEET", instance.json()))
                .isEqualTo(204);
        awaitEverywhere(instance.id(), true);
        assertThat(status(cluster.b, "PUT", instance.path() + "?status=UP&lastDirtyTimestamp=" + instance.dirty(), ""))
                .isEqualTo(200);

        assertThat(status(cluster.c, "DELETE", instance.path(), "")).isEqualTo(200);
        awaitEverywhere(instance.id(), false);
    }

    private void assertServesSpring() {
        InstanceBody orders =
                InstanceBody.up("ORDERS", "o-1").with("leaseInfo", Map.of("durationInSecs", LEASE.toSeconds()));
        assertThat(status(cluster.b, "POST", "/eureka/apps/ORDERS", orders.json()))
                .isEqualTo(204);

        try (SpringClient shop =
                SpringClient.start(cluster.a.serviceUrl(), "shop", SpringClient.Transport.REST_TEMPLATE)) {
            awaitEverywhere("shop-1", true);
            ServiceInstance found = Eventually.present(
                    "the orders",
                    () -> shop.discovery().getInstances("orders").stream().findAny());
            assertThat(found.getUri()).hasToString("http://o-1.example:8080");
        }
        awaitEverywhere("shop-1", false);
    }

    private void assertStoresEntry() {
        LedgerEntry entry = new LedgerEntry("kept", 1);
        entry.awaitPut(cluster.a);

        Eventually.until(
                "a consistent read", () -> entry.readConsistently(cluster.b).isGood());
        assertThat(LedgerEntry.awaitEqual(cluster.nodes)).containsExactly(Map.entry("kept", entry));
    }
}
