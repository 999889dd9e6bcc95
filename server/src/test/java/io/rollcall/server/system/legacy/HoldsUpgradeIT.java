package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An upgrade and a rollback with skipped instances, of which one returns in each phase. No node may hide a living one. */
@Tag("system")
class HoldsUpgradeIT {
    private static final LeaseTerms LEASE = new LeaseTerms(5, 15);

    private final Path folder;

    @AutoClose
    private final ProcessCluster cluster;

    private final ScheduledExecutorService clients = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> renewing = ConcurrentHashMap.newKeySet();

    /** The instances that each list must offer from now on. */
    private final Set<String> owed = ConcurrentHashMap.newKeySet();

    private final Set<String> wronglyHidden = ConcurrentHashMap.newKeySet();
    private final Set<String> dead = new TreeSet<>();

    HoldsUpgradeIT(@TempDir Path folder) {
        this.folder = folder;
        cluster = new ProcessCluster(folder).of(RollcallJar.LAST);
    }

    @AfterEach
    void stopClients() {
        clients.shutdownNow();
    }

    @Test
    void skips_outlast_an_upgrade_and_no_release_hides_an_instance_that_returns() {
        cluster.start();
        var _ = clients.scheduleWithFixedDelay(this::renewAndRead, 0, 1, TimeUnit.SECONDS);
        IntStream.range(0, 12).forEach(number -> renewing.add(register(cluster.b, "living-" + number)));
        IntStream.range(0, 8).forEach(number -> dead.add(register(cluster.a, "dead-" + number)));
        awaitSkipsAt(cluster.nodes);
        owed.addAll(renewing);

        replace(cluster.a, RollcallJar.CURRENT);
        assertThat(skippedAt(cluster.a)).isEqualTo(dead);
        assertThat(folder).isDirectoryRecursivelyContaining("glob:**/b+holds");
        revive("dead-0");
        replace(cluster.b, RollcallJar.CURRENT);
        revive("dead-1");
        replace(cluster.c, RollcallJar.CURRENT);
        awaitSkipsAt(cluster.nodes);
        revive("dead-2");

        replace(cluster.c, RollcallJar.LAST);
        revive("dead-3");
        replace(cluster.a, RollcallJar.LAST);
        replace(cluster.b, RollcallJar.LAST);
        revive("dead-4");

        assertThat(wronglyHidden).isEmpty();
        assertThat(cluster.output()).doesNotContain("that cannot be read", "is no message", "was repaired");
    }

    private static String register(RollcallProcess node, String id) {
        Instance instance = Instance.of("SHOP", id, id, "127.0.0.1", new Port(0, false));
        node.post("/eureka/apps/SHOP", InstanceBody.of(instance.withLease(LEASE)))
                .expect(204);
        return id;
    }

    private void replace(RollcallProcess node, RollcallJar release) {
        node.of(release).restart();
        cluster.awaitWhole();
    }

    private void revive(String id) {
        dead.remove(id);
        renewing.add(id);
        Eventually.asserted(() -> assertThat(cluster.nodes)
                .allSatisfy(node -> assertThat(statuses(node)).as("at %s", node).containsEntry(id, "UP")));
        owed.add(id);
    }

    private void awaitSkipsAt(List<RollcallProcess> nodes) {
        Eventually.asserted(() -> assertThat(nodes)
                .allSatisfy(
                        node -> assertThat(skippedAt(node)).as("at %s", node).isEqualTo(dead)));
    }

    private static Set<String> skippedAt(RollcallProcess node) {
        Map<String, String> statuses = statuses(node);
        statuses.values().removeIf(status -> !status.equals("UNKNOWN"));
        return statuses.keySet();
    }

    private static Map<String, String> statuses(RollcallProcess node) {
        Map<String, String> statuses = new ConcurrentHashMap<>();
        JsonNode list = node.read("/eureka/apps");
        assertThat(list.isMissingNode()).as("%s answers no reads", node).isFalse();
        for (JsonNode instance : list.findParents("instanceId")) {
            statuses.put(
                    instance.path("instanceId").asText(),
                    instance.path("status").asText());
        }
        return statuses;
    }

    /** The clients prefer the first node that runs. */
    private void renewAndRead() {
        List<String> due = List.copyOf(renewing);
        for (RollcallProcess node : cluster.nodes) {
            Set<String> expected = Set.copyOf(owed);
            Map<String, String> statuses;
            try {
                due = due.stream()
                        .filter(id -> !node.put("/eureka/apps/SHOP/" + id).isGood())
                        .toList();
                statuses = statuses(node);
            } catch (UncheckedIOException | AssertionError restarts) {
                continue;
            }
            expected.stream()
                    .filter(id -> !"UP".equals(statuses.get(id)))
                    .forEach(id -> wronglyHidden.add(id + " is " + statuses.get(id) + " at " + node));
        }
    }
}
