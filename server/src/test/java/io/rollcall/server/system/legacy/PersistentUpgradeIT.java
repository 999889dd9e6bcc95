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
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Rolling upgrades of a Raft group, and rollbacks. Members of the first release speak gRPC; those of the second
 * send no checksums and no identity.
 */
@Tag("system")
class PersistentUpgradeIT {
    @TempDir
    Path folder = Path.of(".");

    /** The entries after the last step. */
    private Map<String, LedgerEntry> entries = Map.of();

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

    /** Returns the names of the node's threads. */
    private static String threads(RollcallProcess node) {
        int before = node.output().length();
        node.process().signal("QUIT");
        Eventually.until(() -> node.output().indexOf("JNI global refs", before) > 0);
        return node.output()
                .substring(before)
                .lines()
                .filter(line -> line.startsWith("\""))
                .collect(Collectors.joining("\n"));
    }

    @LongRun
    @ParameterizedTest(name = "from {0}, with TLS: {1}")
    @CsvSource({"FOURTH,true", "SECOND,true", "SECOND,false", "FIRST,true", "FIRST,false"})
    void an_upgrade_and_the_rollback_of_one_member_lose_no_acknowledged_write(RollcallJar old, boolean tls) {
        try (ProcessCluster cluster = new ProcessCluster(folder)
                .persistent()
                .of(old)
                .with(tls ? certificates() : new String[0])
                .start()) {
            // Each release leads a mixed group.
            step(cluster, cluster.a, RollcallJar.CURRENT, cluster.a);
            step(cluster, cluster.b, RollcallJar.CURRENT, cluster.c);
            step(cluster, cluster.c, RollcallJar.CURRENT, cluster.c);
            // The leader greets members that spoke gRPC every ten seconds.
            Eventually.asserted(() -> assertThat(threads(cluster.c)).contains("raft-to-a", "raft-to-b"));

            step(cluster, cluster.a, old, cluster.a);
        }
    }

    @Test
    void both_kinds_of_writes_go_on_during_an_upgrade_and_a_rollback_and_the_old_data_opens() {
        upgradeAndRollAllBack(RollcallJar.FOURTH);
    }

    @LongRun
    @ParameterizedTest(name = "from {0}")
    @EnumSource(names = {"THIRD", "SECOND", "FIRST"})
    void both_kinds_of_writes_go_on_during_an_upgrade_from_an_older_release(RollcallJar old) {
        upgradeAndRollAllBack(old);
    }

    private void upgradeAndRollAllBack(RollcallJar old) {
        try (ProcessCluster cluster =
                new ProcessCluster(folder).persistent().of(old).start()) {
            String identity;
            writeAtEach(cluster, 0);
            try (Traffic traffic = Traffic.steady(6, cluster.nodes);
                    Watch watch = Watch.ofEveryList(cluster.nodes, traffic.ids())) {
                replaceAll(cluster, RollcallJar.CURRENT, traffic);
                identity = awaitEqualChecksums(cluster);
                replaceAll(cluster, old, traffic);
                watch.assertNothingLost(cluster::output);
            }
            // The last snapshots and log entries are those of the old release.
            snapshotAll(cluster);
            cluster.nodes.forEach(node -> assertThat(node.stop()).isZero());

            cluster.of(RollcallJar.CURRENT).start();
            assertThat(LedgerEntry.awaitEqual(cluster.nodes)).isEqualTo(entries);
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
            traffic.assertNoErrors(cluster::output);
        }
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
