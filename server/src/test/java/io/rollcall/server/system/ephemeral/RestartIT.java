package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.registry.restart.SavedLists;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes of a cluster end at once, as at a power failure. */
@Tag("system")
class RestartIT {
    private static final FleetInstance RUNS = FleetInstance.of("runs", Duration.ofMinutes(10));
    private static final FleetInstance DRAINED = FleetInstance.of("drained", Duration.ofMinutes(10));
    private static final FleetInstance ENDS = FleetInstance.of("ends", Duration.ofMinutes(10));

    @TempDir
    Path folder = Path.of(".");

    private Path lastList(RollcallProcess node) {
        return folder.resolve("data/" + node + "+list");
    }

    @Test
    void the_cluster_serves_its_last_lists_until_the_clients_are_back() throws IOException {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).with("consul.enabled=true").start()) {
            Stream.of(RUNS, DRAINED, ENDS)
                    .forEach(each -> assertThat(each.register(cluster.a)).isEqualTo(204));
            assertThat(DRAINED.setStatus(cluster.a, "OUT_OF_SERVICE")).isEqualTo(200);
            cluster.nodes.forEach(node -> Eventually.until(node + " has saved the drain", () -> hasSavedDrain(node)));
            cluster.nodes.forEach(RollcallProcess::kill);
            Files.writeString(lastList(cluster.c), "damaged");

            cluster.with("proxies.restart-grace=1h").start();

            cluster.awaitShown(Set.of("runs", "drained", "ends"));
            for (RollcallProcess node : List.of(cluster.a, cluster.b)) {
                assertThat(node.json("/v1/health/service/fleet?passing")).hasSize(2);
            }
            assertThat(cluster.c.output()).contains("ignores its saved registry", "because it is damaged");

            assertThat(RUNS.renew(cluster.b)).isEqualTo(200);
            assertThat(DRAINED.register(cluster.b)).isEqualTo(204);
            assertThat(ENDS.cancel(cluster.a)).isEqualTo(200);

            cluster.awaitShown(Set.of("runs", "drained"));
            cluster.nodes.forEach(node ->
                    assertThat(node.instance(DRAINED).path("status").asText()).isEqualTo("OUT_OF_SERVICE"));
        }
    }

    private boolean hasSavedDrain(RollcallProcess node) {
        return SavedLists.read(folder.resolve("data"), node.name(), node.port()).stream()
                        .filter(saved ->
                                saved.override() != null || !saved.key().id().equals(DRAINED.id()))
                        .count()
                == 3;
    }
}
