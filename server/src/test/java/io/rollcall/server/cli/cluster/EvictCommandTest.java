package io.rollcall.server.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.HeldFleet;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class EvictCommandTest {
    private static final String DEV_SHOP = new Namespace("dev").stored("SHOP");

    @AutoClose
    private final HeldFleet fleet;

    private final VirtualCluster cluster;

    EvictCommandTest(@TempDir Path folder) {
        AccessList access = new AccessList(folder)
                .add("ops", "operate")
                .add("lead", "operate@dev")
                .add("app", "register=*");
        fleet = new HeldFleet(folder);
        cluster = fleet.cluster.set("access.file=" + access.path()).start();
        fleet.addLiving("a", "SHOP", 1);
        fleet.addLiving("a", DEV_SHOP, 1);
    }

    private String url(String login) {
        return cluster.node("a").url().replace("//", "//" + login + ":" + AccessList.secret(login) + "@");
    }

    private CommandRun run(String login, String line) {
        return CommandRun.onClock(
                () -> 0, pause -> fleet.pass(pause.toSeconds()), (line + " --at " + url(login)).split(" ", -1));
    }

    /** The number of listed instances at a, b and c. */
    private List<Integer> listed(String app) {
        return cluster.nodes().stream()
                .map(node ->
                        node.node.reader().own().instances(new StoredName(app)).size())
                .toList();
    }

    private void registerAtCFor90Seconds(String app) {
        cluster.node("c")
                .register(Instance.of(app, "slow", "slow", "slow", new Port(80, true))
                        .withLease(new LeaseTerms(30, 90)));
    }

    private void silenceC(int seconds) {
        fleet.pass(2);
        cluster.isolate(cluster.member("c"));
        fleet.pass(seconds);
    }

    @Test
    void one_node_evicts_a_namespace_at_all_homes_and_audits_it() {
        List.of("a", "b", "c").forEach(home -> fleet.addDead(home, "SHOP", 6));
        fleet.addDead("b", DEV_SHOP, 6);
        fleet.pass(30);

        try (CapturedLog audit = new CapturedLog("rollcall.audit")) {
            CommandRun run = run("ops", "evict").expect(0);

            assertThat(run.out().lines())
                    .containsExactly(
                            "NAMESPACE  APPLICATION  HEALTHY  HELD  INSTANCES",
                            "public     SHOP         1        18    dead-a0, dead-a1, dead-a2 and 15 more",
                            "Removed 18 instances.");
            assertThat(run.err()).contains("instances stay held in other namespaces: dev; see --all-namespaces");
            assertThat(audit.linesWith("POST /api/v1/eviction"))
                    .singleElement()
                    .asString()
                    .contains("ops", "18 held of SHOP in public", "answered 200");
        }
        assertThat(listed("SHOP")).containsOnly(1);
        assertThat(listed(DEV_SHOP)).containsOnly(7);
        assertThat(run("ops", "evict").expect(0).out()).startsWith("No instance is held in the namespace public.");
    }

    @Test
    void a_dry_run_names_each_instance() {
        fleet.addDead("b", "SHOP", 6);
        fleet.pass(30);

        assertThat(run("ops", "evict --dry-run").expect(0).out())
                .contains("dead-b0, dead-b1, dead-b2, dead-b3, dead-b4, dead-b5");
    }

    @Test
    void last_instances_go_only_with_the_role_and_a_confirmation() {
        fleet.addDead("b", "CART", 6);
        fleet.pass(30);

        assertThat(run("ops", "evict --dry-run --take-last --json")
                        .expect(0)
                        .json()
                        .at("/applications/0/held"))
                .hasSize(6);
        assertThat(run("app", "evict --take-last").expect(1).err()).contains("needs the role operate");
        assertThat(run("ops", "evict").expect(1).err()).contains("the last instances of CART in public", "--take-last");
        fleet.pass(3);
        assertThat(listed("CART")).containsOnly(6);

        assertThat(run("ops", "evict --take-last --json").expect(0).json().path("removed"))
                .hasSize(6);
        assertThat(listed("CART")).containsOnly(0);
    }

    @Test
    void a_confirmation_does_not_cover_an_application_that_fails_during_the_question() {
        fleet.addDead("b", "CART", 6);
        fleet.pass(30);
        fleet.addDead("b", "MAIL", 1);
        List<String> questions = new ArrayList<>();
        Console.Prompt slowOperator = question -> {
            questions.add(question);
            fleet.pass(30);
            return questions.size() == 1 ? "y" : "";
        };

        CommandRun.atTerminal(cluster.node("a"), slowOperator, "evict", "--at", url("ops"))
                .expect(1);
        fleet.pass(3);

        assertThat(questions)
                .containsExactly(
                        "Evict the last instances of CART in public? [y/N] ",
                        "Evict the last instances of CART in public, MAIL in public? [y/N] ");
        assertThat(listed("CART")).containsOnly(6);
    }

    @Test
    void an_instance_that_has_just_renewed_stays_and_is_not_reported_as_removed() {
        InstanceKey back = fleet.addDead("b", "SHOP", 7).get(0);
        fleet.pass(30);
        cluster.node("b").renew(back);

        assertThat(run("ops", "evict").expect(0).out().lines())
                .endsWith("Removed 6 instances.", "Recovered meanwhile: SHOP dead-b0.");
        assertThat(listed("SHOP")).containsOnly(2);
    }

    @Test
    void a_silent_node_with_several_namespaces_needs_all_namespaces_and_an_unlimited_role() {
        fleet.addDead("c", "SHOP", 1);
        fleet.addDead("c", DEV_SHOP, 1);
        fleet.addDead("b", DEV_SHOP, 6);
        silenceC(40);

        CommandRun limited =
                run("lead", "evict --namespace dev --all-namespaces").expect(3);
        assertThat(limited.out())
                .contains("Removed 6 instances.", "Still held: SHOP dead-c0.")
                .doesNotContain("public");
        assertThat(limited.err()).contains("use a role operate without @").doesNotContain("public");
        assertThat(run("ops", "evict").expect(3).err()).contains("add --all-namespaces");

        assertThat(run("ops", "evict --all-namespaces").expect(0).out().lines())
                .endsWith("Removed 2 instances.", "Nodes not reached: c.");
        assertThat(listed("SHOP")).startsWith(1, 1);
        assertThat(listed(DEV_SHOP)).startsWith(1, 1);
    }

    @Test
    void leases_that_were_renewed_through_a_silent_node_go_with_the_others() {
        List<InstanceKey> dead = fleet.addDead("b", "SHOP", 12);
        fleet.pass(2);
        dead.subList(0, 6).forEach(cluster.node("c")::renew);
        silenceC(40);

        assertThat(run("ops", "evict").expect(0).out()).contains("Removed 12 instances.");
        assertThat(listed("SHOP")).startsWith(1, 1);
    }

    @Test
    void a_cut_off_node_warns_that_the_instances_may_live() {
        fleet.addLiving("b", "SHOP", 1);
        fleet.pass(2);
        cluster.isolate(cluster.member("a"));
        fleet.pass(40);

        assertThat(run("ops", "evict --dry-run").expect(0).err())
                .contains("this node is cut off from most nodes", "return if they still send heartbeats");
    }

    @Test
    void a_node_that_has_just_fallen_silent_keeps_its_instances() {
        fleet.addDead("b", "SHOP", 6);
        fleet.addLiving("c", "CART", 1);
        fleet.pass(30);
        silenceC(12);

        assertThat(run("ops", "evict --dry-run --json")
                        .json()
                        .path("silentNodes")
                        .asText())
                .isEqualTo("INCLUDED");
        assertThat(run("ops", "evict").expect(0).out()).contains("Removed 6 instances.");
        fleet.pass(40);

        assertThat(listed("CART")).containsOnly(1);
    }

    @Test
    void an_application_whose_running_leases_are_all_at_a_silent_node_needs_a_confirmation() {
        fleet.addDead("c", "SHOP", 1);
        registerAtCFor90Seconds("SHOP");
        registerAtCFor90Seconds("CART");
        silenceC(40);

        CommandRun refused = run("ops", "evict").expect(1);

        assertThat(refused.out().lines())
                .containsExactly(
                        "NAMESPACE  APPLICATION  HEALTHY  HELD  INSTANCES",
                        "public     CART         1        0",
                        "public     SHOP         2        1     dead-c0");
        assertThat(refused.err())
                .contains("all healthy instances of CART in public are at a silent", "--take-last")
                .doesNotContain("SHOP");
        fleet.pass(60);
        assertThat(listed("CART")).startsWith(1, 1);
    }

    @Test
    void a_repeated_request_does_not_take_last_instances_that_the_table_omits() {
        fleet.addDead("c", "SHOP", 6);
        registerAtCFor90Seconds("CART");
        fleet.pass(30);
        silenceC(18);

        CommandRun first = run("ops", "evict");
        fleet.pass(90);

        assertThat(listed("CART")).startsWith(1, 1);
        assertThat(first.expect(3).out()).doesNotContain("CART");
    }

    @Test
    void the_hold_of_a_peer_does_not_take_last_instances_that_the_table_omits() {
        List<InstanceKey> dead = fleet.addDead("b", "SHOP", 1);
        registerAtCFor90Seconds("CART");
        fleet.pass(2);
        dead.forEach(cluster.node("c")::renew);
        silenceC(40);

        assertThat(run("ops", "evict").expect(3).out()).doesNotContain("CART");
        fleet.pass(60);

        assertThat(listed("CART")).startsWith(1, 1);
        assertThat(run("ops", "evict").expect(1).err()).contains("the last instances of CART in public");
    }

    @Test
    void held_instances_go_at_once_after_a_crash_of_all_nodes() {
        fleet.addDead("c", "SHOP", 6);
        fleet.pass(30);
        cluster.members().forEach(VirtualNode::kill);
        cluster.start();
        fleet.pass(3);

        assertThat(run("ops", "evict").expect(0).out()).contains("Removed 6 instances.");
        fleet.pass(2);
        assertThat(listed("SHOP")).containsOnly(1);
    }

    @Test
    void the_held_instances_of_a_node_that_has_just_crashed_go_after_one_lease() {
        fleet.addDead("c", "SHOP", 6);
        fleet.pass(30);
        cluster.member("c").kill();
        fleet.pass(2);

        assertThat(run("ops", "evict").expect(3).out()).contains("If one is down, repeat the command after one lease.");
        fleet.pass(20);
        assertThat(run("ops", "evict").expect(0).out()).contains("Removed 6 instances.");
    }
}
