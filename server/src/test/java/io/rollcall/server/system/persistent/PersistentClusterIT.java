package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.PersistentCluster;
import io.rollcall.server.process.traffic.EphemeralTraffic;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests three real nodes, each with its own directory. All nodes receive each acknowledged change, whichever node is
 * killed, and ephemeral clients see no error.
 */
@Tag("system")
class PersistentClusterIT {
    private static final int WRITERS = 4;
    private static final int CLIENTS = 30;
    /** Entries that no writer changes. */
    private static final String[] STANDING = {"standing-0", "standing-1", "standing-2"};

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Limit for an answer that takes at most two seconds on an idle machine. */
    private static final Duration ANSWERED = Duration.ofSeconds(3);
    /** Time-out for an answer during a change of the leader, which takes at most two seconds on an idle machine. */
    private static final Duration LED_AGAIN = Duration.ofSeconds(6);

    @TempDir
    Path folder = Path.of(".");

    @Test
    void all_nodes_list_each_entry_and_without_a_quorum_only_persistent_writes_are_refused() {
        try (PersistentCluster cluster = PersistentCluster.started(folder)) {
            for (ClusterNode node : cluster.nodes) {
                LedgerEntry entry = new LedgerEntry("at-" + node, 1);
                node.trySend("POST", "/eureka/apps/LEDGER?ephemeral=false", entry.json(), ANSWERED)
                        .expect(204);
                assertThat(PersistentCluster.shown(node))
                        .as("the very next read")
                        .containsEntry(entry.id(), entry);
                Eventually.until(
                        "the others show it", () -> cluster.nodes.stream().allMatch(other -> other.shows(entry.id())));
            }
            Map<String, LedgerEntry> before = cluster.awaitEqual();

            try (EphemeralTraffic traffic = new EphemeralTraffic(cluster.nodes, CLIENTS)) {
                ClusterNode last = cluster.awaitLeader();
                awaitListed(traffic, List.of(last));
                try (Watch watch = new Watch(List.of(last), traffic.ids())) {
                    cluster.without(last).forEach(ClusterNode::kill);

                    for (int i = 0; i < 3; i++) {
                        assertRefused(new LedgerEntry("lost", i).put(last, PATIENCE));
                        assertRefused(new LedgerEntry("at-a", 1).readConsistently(last, PATIENCE));
                        assertThat(PersistentCluster.shown(last)).isEqualTo(before);
                        assertThat(last.isReady()).isTrue();
                    }
                    traffic.assertNoErrors(cluster::output);
                    watch.assertNothingLost(cluster::output);
                    watch.assertLooks(0, List.of(last));
                }
                cluster.without(last).forEach(ClusterNode::start);
                cluster.without(last).forEach(ClusterNode::awaitReady);
            }
        }
    }

    private static void awaitListed(EphemeralTraffic traffic, List<ClusterNode> nodes) {
        nodes.forEach(node -> Eventually.until(
                node + " lists all clients",
                () -> node.instances().orElseThrow().containsAll(traffic.ids())));
    }

    private static void assertRefused(HttpAnswer answer) {
        answer.expect(503);
        assertThat(answer.header("Retry-After")).isNotEmpty();
        assertThat(answer.detail()).isNotBlank();
        assertThat(answer.took()).isLessThan(ANSWERED);
    }

    @Test
    void acknowledged_entries_survive_a_kill_of_the_leader_and_then_of_all_nodes() {
        try (PersistentCluster cluster = PersistentCluster.started(folder);
                EphemeralTraffic traffic = new EphemeralTraffic(cluster.nodes, CLIENTS);
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, WRITERS)) {
            awaitListed(traffic, cluster.nodes);
            for (String id : STANDING) {
                new LedgerEntry(id, 1).awaitPut(cluster.nodes.get(0));
            }
            writers.awaitMore(100);
            System.out.println("with a leader: " + traffic.renewals());
            try (Watch watch = new Watch(cluster.nodes, traffic.ids())) {
                ClusterNode leader = cluster.awaitLeader();
                leader.kill();
                long killed = System.nanoTime();
                Duration gap = writers.awaitNext(killed);
                System.out.println("leader killed to next write: " + gap.toMillis() + " ms");
                assertThat(gap).isLessThan(LED_AGAIN);
                writers.awaitMore(100);
                System.out.println("leader killed: " + traffic.renewals());
                leader.start();
                leader.awaitReady();
                writers.awaitMore(50);
                traffic.assertNoErrors(cluster::output);
                watch.assertNothingLost(cluster::output);
            }

            cluster.nodes.forEach(ClusterNode::kill);
            traffic.allIsForgotten();
            writers.stop();
            try (Watch watch = Watch.ofEveryList(cluster.nodes, Set.of(STANDING))) {
                cluster.startAll();
                writers.assertKept(cluster, STANDING);
                watch.assertNothingLost(cluster::output);
                watch.assertLooks(0, cluster.nodes);
            }
            System.out.println(writers.acknowledged() + " writes acknowledged, "
                    + writers.refused().size() + " refused; " + traffic.requests() + " ephemeral requests");
            traffic.assertNoErrors(cluster::output);
        }
    }
}
