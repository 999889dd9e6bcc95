package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the commands say of held instances, at their home and at other nodes. */
@Tag("system")
class HeldInstancesTest {
    @AutoClose
    private final HeldFleet fleet;

    HeldInstancesTest(@TempDir Path folder) {
        fleet = new HeldFleet(folder);
    }

    private void loseHalf(int secondsAgo, String... settings) {
        fleet.cluster.set(settings).start();
        fleet.addDead("a", "SHOP", 6);
        fleet.addLiving("b", "SHOP", 6);
        fleet.pass(secondsAgo);
    }

    private String out(String node, String line) {
        return CommandRun.at(fleet.cluster.node(node), line.split(" ", -1))
                .out()
                .replaceAll(" +", " ");
    }

    @Test
    void each_command_names_a_skipped_instance_at_each_node() {
        loseHalf(40, "fallback=dev=public");

        for (String node : List.of("a", "b", "c")) {
            assertThat(out(node, "ls").lines()).contains("SHOP 12 6 up, 6 held and skipped (no traffic)");
            assertThat(out(node, "ls --namespace dev"))
                    .contains("SHOP 12 6 up, 6 held and skipped (no traffic); falls back to public");
            assertThat(out(node, "ls shop")).contains("dead-a0 held and skipped (no traffic) dead:80");
            assertThat(out(node, "ls --host dead")).contains("dead:80 held and skipped (no traffic)");
            assertThat(out(node, "maintenance on --host dead --dry-run"))
                    .contains("dead-a0 held and skipped (no traffic)");
            assertThat(out(node, "get shop dead-a0")).contains("status held and skipped (no traffic)");
            assertThat(out(node, "why shop")).contains("Instances: 12 listed; 6 up, 6 held and skipped (no traffic).");
            assertThat(out(node, "why shop dead-a0"))
                    .startsWith("SHOP dead-a0 is held and skipped (no traffic), because it has sent no heartbeat")
                    .doesNotContain("still receives traffic", "still show");
            assertThat(fleet.cluster.node(node).json("/ns/dev/page.json").path("held"))
                    .hasSize(6);
            assertThat(fleet.cluster.node(node).json("/ns/other/page.json").path("held"))
                    .isEmpty();
        }
    }

    @Test
    void only_the_home_gives_the_time_of_the_last_renewal() {
        loseHalf(26);

        assertThat(out("a", "ls shop")).contains("dead-a0 up dead:80 26 s ago, held");
        assertThat(out("b", "ls shop")).contains("dead-a0 up dead:80 held by node a");
        assertThat(out("b", "ls")).contains("6 up, 6 held (suspected dead)");
        assertThat(out("b", "get shop dead-a0")).contains("lease expired, and held by node a");
        assertThat(out("b", "why shop dead-a0"))
                .contains(
                        "is still listed, although it has sent no heartbeat to node a.",
                        "it is held by node a.",
                        "It still receives traffic. That stops once it has been held for 10 s",
                        "Its application has 6 of 12 up, 6 held (suspected dead).");
        assertThat(out("b", "cancel shop dead-a0").lines()).containsExactly("SHOP dead-a0 is removed.");
    }

    @Test
    void a_node_that_skips_nothing_says_so_and_its_list_counts_as_equal() {
        fleet.cluster.member("c").set("self-preservation.skip-held=false");
        loseHalf(40);
        String a = fleet.cluster.node("a").url();
        String c = fleet.cluster.node("c").url();

        assertThat(out("c", "why shop dead-a0"))
                .contains("It still receives traffic, because self-preservation.skip-held is false.");
        assertThat(CommandRun.onClock(() -> 0, pause -> {}, "doctor", "--at", a + "," + c)
                        .out())
                .contains("have no lasting difference", "6 of 12 up, 6 held and skipped (no traffic)");
        CommandRun.of(List.of("diff", a, c)).expect(0);
    }

    @Test
    void a_node_that_is_cut_off_gives_that_as_the_reason_for_calls() {
        loseHalf(2);
        fleet.cluster.isolate(fleet.cluster.member("a"));
        fleet.pass(60);

        assertThat(out("a", "why shop dead-a0"))
                .contains("It still receives traffic, because this node is cut off from most nodes.");
    }

    @Test
    void why_says_that_eureka_lists_offer_a_skipped_instance_beside_eureka_peers() {
        try (LocalNode peer = new LocalNode()) {
            fleet.cluster.member("c").set("eureka-peers=" + peer.serviceUrl());
            loseHalf(40);

            assertThat(out("c", "why shop dead-a0"))
                    .contains("is held and skipped (no traffic)", "Eureka's lists still show it as UP");
        }
    }

    @Test
    void a_lease_that_was_renewed_through_a_silent_node_is_explained() {
        fleet.cluster.start();
        InstanceKey key = fleet.addDead("a", "SHOP", 1).get(0);
        fleet.pass(2);
        fleet.cluster.node("c").renew(key);
        fleet.pass(2);
        fleet.cluster.isolate(fleet.cluster.member("c"));
        fleet.pass(40);
        String finding = "node a holds 1 instance without heartbeats: the heartbeats may go to a silent node,";

        assertThat(out("a", "why shop dead-a0"))
                .contains("It is still listed: the heartbeats may go to a silent node,");
        assertThat(out("a", "cluster")).contains(finding);
        assertThat(fleet.cluster.node("b").get("/page/nodes").text()).contains(finding);
    }
}
