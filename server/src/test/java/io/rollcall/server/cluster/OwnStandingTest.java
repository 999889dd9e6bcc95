package io.rollcall.server.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how up to date the nodes of a cluster claim to be during faults. */
@Tag("system")
class OwnStandingTest {
    private final Path folder;

    OwnStandingTest(@TempDir Path folder) {
        this.folder = folder;
    }

    /** Lets the given seconds pass, and returns the nodes that reported an outdated list at any time during them. */
    private static Set<String> behindWithin(int seconds, VirtualCluster cluster) {
        Set<String> behind = new TreeSet<>();
        for (int i = 0; i < seconds; i++) {
            cluster.passSecond();
            for (LocalNode each : cluster.nodes()) {
                Standing standing = each.node.standing().announced();
                if (standing != Standing.CURRENT) {
                    behind.add(each.replica.self().name() + " " + standing);
                }
            }
        }
        return behind;
    }

    @Test
    void an_isolated_node_reports_cut_off_and_goes_on_answering() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            LocalNode c = cluster.node("c");
            cluster.isolate(cluster.member("c"));

            assertThat(behindWithin(8, cluster)).containsExactly("c CUT_OFF");
            assertThat(c.json("/api/v1/cluster").path("standing").asText()).isEqualTo("CUT_OFF");
            assertThat(c.get("/metrics").text()).contains("registry_standing{standing=\"cut_off\"} 1");
            Stream.of("/health/ready", "/eureka/apps", "/api/v1/watch")
                    .forEach(path -> c.getJson(path).expect(200));
            c.getJson("/api/v1/watch?better-than=CUT_OFF").expect(503);
            c.getJson("/api/v1/watch?better-than=other").expect(400);
            cluster.node("a").getJson("/api/v1/watch?better-than=CUT_OFF").expect(200);

            cluster.heal();
            cluster.time.pass(ofSeconds(8));
            assertThat(behindWithin(3, cluster)).isEmpty();
        }
    }

    @Test
    void a_cut_off_node_keeps_the_instances_whose_clients_may_have_left_it() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            LocalNode c = cluster.node("c");
            c.register("SHOP", "left-or-died");
            InstanceKey stayed = c.register("SHOP", "stayed-and-died");
            cluster.time.pass(ofSeconds(2));
            cluster.isolate(cluster.member("c"));

            cluster.time.pass(ofSeconds(80));
            c.renew(stayed);
            cluster.time.pass(ofSeconds(100));
            assertThat(c.json("/eureka/apps").findValuesAsText("instanceId")).containsExactly("left-or-died");

            c.node.core().announce(Standing.CUT_OFF);
            cluster.time.pass(ofSeconds(5));
            assertThat(c.json("/eureka/apps").findValuesAsText("instanceId"))
                    .as("after a repeated report")
                    .containsExactly("left-or-died");

            cluster.heal();
            cluster.time.pass(ofSeconds(60));
            assertThat(c.json("/eureka/apps").findValuesAsText("instanceId")).isEmpty();
        }
    }

    @Test
    void a_node_that_its_peers_cannot_call_is_cut_off() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            cluster.blockCalls(cluster.member("a"), cluster.member("c"));
            assertThat(behindWithin(20, cluster)).isEmpty();

            cluster.blockCalls(cluster.member("b"), cluster.member("c"));
            assertThat(behindWithin(14, cluster)).containsExactly("c CUT_OFF");
        }
    }

    @Test
    void two_of_five_nodes_report_cut_off_after_a_split() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 5).start()) {
            for (VirtualNode few : cluster.members().subList(0, 2)) {
                for (VirtualNode many : cluster.members().subList(2, 5)) {
                    cluster.blockCalls(few, many);
                    cluster.blockCalls(many, few);
                }
            }

            assertThat(behindWithin(14, cluster)).containsExactly("a CUT_OFF", "b CUT_OFF");
        }
    }

    @Test
    void a_first_node_a_rolling_restart_and_a_last_survivor_are_not_cut_off() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).set("sync.timeout=5s")) {
            cluster.member("a").start();
            assertThat(behindWithin(20, cluster)).isEmpty();
            cluster.start();
            for (VirtualNode member : cluster.members()) {
                member.stop();
                assertThat(behindWithin(12, cluster)).isEmpty();
                member.start();
                assertThat(behindWithin(5, cluster)).isEmpty();
            }
            cluster.member("a").kill();
            cluster.member("b").kill();
            assertThat(behindWithin(30, cluster)).isEmpty();
        }
    }

    @Test
    void a_node_with_old_entries_refuses_searching_clients_before_it_notifies_its_watchers() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            LocalNode a = cluster.node("a");
            a.store.staleBecause("no leader");

            assertThat(behindWithin(2, cluster)).isEmpty();
            a.getJson("/api/v1/watch?better-than=OLD_ENTRIES").expect(503);
            assertThat(behindWithin(1, cluster)).containsExactly("a OLD_ENTRIES");
            a.getJson("/api/v1/watch?better-than=CUT_OFF").expect(200);
        }
    }
}
