package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events and times of holds, skips and maintenance, which all nodes must report alike. */
@Tag("system")
class CrashEventsTest {
    @AutoClose
    private final VirtualCluster cluster;

    private final Workload fleet;
    private final Workload.Program shop;

    CrashEventsTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3).set("health.ephemeral=true").start();
        fleet = new Workload(cluster.time);
        shop = fleet.start(cluster.node("c"), "SHOP", "10.0.0.9");
        fleet.pass(20);
    }

    private <T> T atEachNode(String path, Function<JsonNode, T> part) {
        List<T> found = cluster.nodes().stream()
                .map(node -> part.apply(node.json(path)))
                .distinct()
                .toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    private List<String> events(String query) {
        return atEachNode("/page/changes?" + query, json -> json).findValuesAsText("event");
    }

    private Instant lostSince(String node) {
        return Instant.parse(cluster.node(node)
                .json("/api/v1/applications/SHOP/outage")
                .at("/lost/0/since")
                .asText());
    }

    @Test
    void a_crash_is_one_loss_that_keeps_its_time_at_each_node_after_the_lease_expires() {
        Instant killed = Instant.ofEpochMilli(cluster.time.millis());
        shop.kill();
        fleet.pass(10);

        assertThat(events("kind=went")).containsExactly("CRASHED");
        Instant since = lostSince("c");
        assertThat(since).isBetween(killed, killed.plusSeconds(5));
        assertThat(Duration.between(since, lostSince("a")).abs()).isLessThan(Duration.ofMillis(200));
        assertThat(CommandRun.at(cluster.node("a"), "why", "shop").out())
                .contains("has crashed", "skipped (no traffic)", "Next: Start each process that has ended.");

        fleet.pass(90);

        assertThat(events("kind=went&filter=10.0.0.9:8080")).containsExactly("EXPIRED", "CRASHED");
        assertThat(lostSince("c")).isEqualTo(since);
        JsonNode onHost = cluster.node("c").json("/page/unlisted").at("/instances/0");
        assertThat(onHost.path("at").asText()).isEqualTo(since.toString());
        assertThat(onHost.path("says").asText()).startsWith("crashed, and later expired");
    }

    @Test
    void a_lost_host_is_held_skipped_and_released() {
        fleet.start(cluster.node("c"), "SHOP", "10.0.0.2");
        fleet.pass(3);
        shop.losePower();
        fleet.pass(15);
        shop.setPort(Result.ACCEPTED);
        fleet.pass(5);

        assertThat(events("filter=10.0.0.9:8080"))
                .filteredOn(event -> !event.equals("CHECKED"))
                .containsExactly("RELEASED", "SKIPPED", "HELD");
    }

    @Test
    @Tag("system")
    void a_node_that_learns_of_maintenance_late_does_not_repeat_the_event() {
        String rule = "?app=SHOP&id=10.0.0.9&wait=0s";
        cluster.node("a").post("/api/v1/maintenance/on" + rule + "&take-last=true", "");
        fleet.pass(40);
        cluster.isolate(cluster.member("b"));
        fleet.pass(20);
        cluster.node("a").post("/api/v1/maintenance/off" + rule + "&force=true", "");
        fleet.pass(40);
        cluster.heal();
        fleet.pass(40);
        cluster.node("b").post("/api/v1/maintenance/on" + rule + "&take-last=true", "");
        fleet.pass(3);

        assertThat(events("kind=changed"))
                .filteredOn(event -> event.startsWith("MAINTENANCE"))
                .containsExactly("MAINTENANCE_STARTED", "MAINTENANCE_ENDED", "MAINTENANCE_STARTED");
    }

    @Test
    void maintenance_begins_and_ends_once_although_a_node_starts_meanwhile() {
        String rule = "?app=SHOP&id=10.0.0.9&wait=0s";
        cluster.node("a").post("/api/v1/maintenance/on" + rule + "&take-last=true", "");
        fleet.pass(40);
        cluster.member("b").kill();
        cluster.member("b").replaceDisk();
        cluster.start();
        cluster.node("a").post("/api/v1/maintenance/off" + rule + "&force=true", "");
        fleet.pass(3);

        assertThat(events("kind=changed")).containsExactly("MAINTENANCE_ENDED", "MAINTENANCE_STARTED");
    }
}
