package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.network.PortConnector;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say of a crashed instance. */
@Tag("system")
class CrashMessagesTest {
    @AutoClose
    private final VirtualCluster cluster;

    private final Workload fleet;
    private final Workload.Program shop;

    CrashMessagesTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 3).set("health.ephemeral=true").start();
        fleet = new Workload(cluster.time);
        shop = fleet.start(cluster.node("a"), "SHOP", "10.0.0.9");
        fleet.pass(10);
    }

    private String out(String node, String line) {
        return CommandRun.at(cluster.node(node), line.split(" ", -1)).out();
    }

    @Test
    void a_drain_keeps_its_time_and_says_that_a_dead_instance_needs_no_wait() {
        shop.kill();
        fleet.pass(5);
        cluster.node("a").get("/eureka/apps");

        assertThat(out("a", "drain shop 10.0.0.9")).containsSubsequence("Wait another", "wait only if it still runs");
    }

    @Test
    void why_at_a_restarted_node_names_the_crash_and_misses_no_event() {
        cluster.member("b").kill();
        cluster.start();
        shop.kill();
        fleet.pass(5);

        assertThat(out("b", "why shop")).contains("its port refuses").doesNotContain("no event");
    }

    @Test
    void doctor_names_a_crash_as_the_first_cause_after_a_restart() {
        shop.kill();
        fleet.pass(5);
        cluster.members().forEach(VirtualNode::kill);
        cluster.start();
        fleet.pass(120);

        assertThat(out("a", "doctor"))
                .contains("See whether the instances still run")
                .doesNotContain("whether node a runs", "firewall");
    }

    @Test
    void why_names_the_probes_that_the_peers_of_a_stopped_home_have_made() {
        fleet.start(cluster.node("b"), "SHOP", "10.0.0.2");
        cluster.nodes().forEach(node -> node.ports.set("10.0.0.2", 8_080, PortConnector.Result.ACCEPTED));
        fleet.pass(3);
        shop.renews = false;
        cluster.member("a").stop();
        fleet.pass(20);

        assertThat(out("b", "why shop 10.0.0.9"))
                .contains("at c: has lost its home, and failed two probes", "or its port accepts");
    }

    @Test
    void a_dead_host_within_its_lease_is_neither_expired_nor_worth_a_wait() {
        fleet.startWitness(cluster.node("a"));
        shop.fallSilent(PortConnector.Result.UNANSWERED);
        fleet.pass(60);

        assertThat(out("a", "get shop 10.0.0.9")).contains("seems dead").doesNotContain("expired");
        assertThat(out("a", "drain shop 10.0.0.9")).contains("wait only if it still runs");
    }
}
