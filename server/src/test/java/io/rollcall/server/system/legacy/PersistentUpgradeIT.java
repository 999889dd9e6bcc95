package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RaftMembers;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolling upgrades from the last release, and rollbacks. */
@Tag("system")
class PersistentUpgradeIT {
    @TempDir
    Path folder = Path.of(".");

    /** The entries after the last step. */
    private Map<String, LedgerEntry> entries = Map.of();

    /** The weight of both instances in the namespace dev. */
    private int weight = 1;

    /** One certificate for all members, which all have the host 127.0.0.1. */
    private String[] certificates() {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        return RaftMembers.tls(authority.issue("member"), authority.certificate());
    }

    /** Restarts a node with another release and changes the leader, while clients write. No write may be lost. */
    private void step(ProcessCluster cluster, RollcallProcess node, RollcallJar release, RollcallProcess leader) {
        List<String> marks = cluster.nodes.stream().map(at -> "at-" + at).toList();
        Map<String, LedgerEntry> before = new TreeMap<>(entries);
        before.keySet().removeAll(marks);
        try (LedgerWriters writers = LedgerWriters.goingOn(cluster.nodes, 3, before)) {
            writers.awaitMore(10);
            node.of(release).restart();
            writeAtEach(cluster, writers.acknowledged());
            lead(cluster, leader);
            int number = writers.acknowledged();
            writeAtEach(cluster, number);
            writers.awaitMore(10);
            writers.stop();
            writers.assertKept(cluster, marks.toArray(String[]::new));
            entries = LedgerEntry.awaitEqual(cluster.nodes);
            marks.forEach(id -> assertThat(entries).containsEntry(id, new LedgerEntry(id, number)));
        }
    }

    private static void writeAtEach(ProcessCluster cluster, int number) {
        cluster.nodes.forEach(at -> new LedgerEntry("at-" + at, number).awaitPut(at));
    }

    private static void lead(ProcessCluster cluster, RollcallProcess next) {
        Eventually.until(next + " leads", () -> {
            RollcallProcess leader = cluster.awaitLeader();
            if (leader != next) {
                leader.status("POST", "/api/v1/raft/leader?name=" + next, "");
            }
            return leader == next;
        });
    }

    @LongRun
    @Test
    void with_tls_an_upgrade_and_the_rollback_of_one_member_lose_no_acknowledged_write() {
        try (ProcessCluster cluster = new ProcessCluster(folder)
                .persistent()
                .of(RollcallJar.LAST)
                .with(certificates())
                .start()) {
            // Each release leads a mixed group.
            step(cluster, cluster.a, RollcallJar.CURRENT, cluster.a);
            step(cluster, cluster.b, RollcallJar.CURRENT, cluster.c);
            step(cluster, cluster.c, RollcallJar.CURRENT, cluster.c);

            step(cluster, cluster.a, RollcallJar.LAST, cluster.a);
        }
    }

    @Test
    void both_kinds_of_writes_go_on_during_an_upgrade_and_a_rollback() {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).persistent().of(RollcallJar.LAST).start()) {
            String identity;
            writeAtEach(cluster, 0);
            register(cluster.a, "lease", true);
            register(cluster.a, "entry", false);
            raiseWeight(cluster, cluster.a);
            try (Traffic traffic = Traffic.steady(6, cluster.nodes);
                    Watch watch = Watch.ofEveryList(cluster.nodes, traffic.ids())) {
                replaceAll(cluster, RollcallJar.CURRENT, traffic);
                identity = awaitEqualChecksums(cluster);
                replaceAll(cluster, RollcallJar.LAST, traffic);
                watch.assertNothingLost(cluster::output);
            }
            assertThat(awaitEqualChecksums(cluster))
                    .as("the old release keeps the identity")
                    .isEqualTo(identity);
        }
    }

    /** Each node starts from a snapshot and a log of the other release, and leads once. */
    private void replaceAll(ProcessCluster cluster, RollcallJar release, Traffic traffic) {
        snapshotAll(cluster);
        for (RollcallProcess node : cluster.nodes) {
            step(cluster, node, release, node);
            FleetInstance added = FleetInstance.of("ephemeral-" + release + "-" + node, Duration.ofMinutes(10));
            assertThat(added.register(node)).isEqualTo(204);
            cluster.nodes.forEach(at -> Eventually.until(at + " lists " + added.id(), () -> at.shows(added.id())));
            for (RollcallProcess at : cluster.nodes) {
                register(at, "entry", false);
                awaitWeight(cluster);
                raiseWeight(cluster, at);
            }
            traffic.assertNoErrors(cluster::output);
            assertThat(cluster.output())
                    .doesNotContain("does not replicate with", "that cannot be read", "is no message");
        }
    }

    private static void register(RollcallProcess at, String id, boolean ephemeral) {
        InstanceBody instance = InstanceBody.up("ORDERS", id).with("leaseInfo", Map.of("durationInSecs", 600));
        Eventually.asserted(() -> at.post("/ns/dev/eureka/apps/ORDERS?ephemeral=" + ephemeral, instance)
                .expect(204));
    }

    private void raiseWeight(ProcessCluster cluster, RollcallProcess at) {
        weight++;
        Eventually.until(
                at + " sets a weight",
                () -> at.status("PATCH", "/ns/dev/api/v1/applications/ORDERS/values", "{\"weight\":" + weight + "}")
                        == 200);
        awaitWeight(cluster);
    }

    private void awaitWeight(ProcessCluster cluster) {
        Eventually.asserted(() -> cluster.nodes.forEach(
                node -> assertThat(node.json("/ns/dev/eureka/apps").findValues("rollcall.weight"))
                        .extracting(JsonNode::asInt)
                        .containsExactly(weight, weight)));
    }

    private static void snapshotAll(ProcessCluster cluster) {
        cluster.nodes.forEach(
                node -> Eventually.until("a snapshot", () -> node.status("POST", "/api/v1/raft/snapshot", "") == 200));
    }

    /** Waits until each member has found its checksum at all others, and returns the identity of their group. */
    private static String awaitEqualChecksums(ProcessCluster cluster) {
        Set<String> identities = new HashSet<>();
        for (RollcallProcess node : cluster.nodes) {
            Eventually.asserted(() -> {
                JsonNode raft = node.raft();
                assertThat(raft.findValuesAsText("comparison")).containsExactly("SAME", "SAME", "SAME");
                assertThat(raft.path("group").asText()).hasSize(16);
                identities.add(raft.path("group").asText());
            });
        }
        assertThat(identities).hasSize(1);
        return identities.iterator().next();
    }
}
