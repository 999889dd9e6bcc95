package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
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

    @AutoClose
    private ProcessCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) {
        cluster = new ProcessCluster(folder).persistent().start();
    }

    @Test
    void all_nodes_list_each_entry_and_without_a_quorum_only_persistent_writes_are_refused() {
        for (RollcallProcess node : cluster.nodes) {
            LedgerEntry entry = new LedgerEntry("at-" + node, 1);
            Eventually.asserted(() -> node.post("/eureka/apps/LEDGER?ephemeral=false", entry.json())
                    .expect(204));
            assertThat(LedgerEntry.shown(node)).as("the very next read").containsEntry(entry.id(), entry);
            Eventually.until(
                    "the others show it", () -> cluster.nodes.stream().allMatch(other -> other.shows(entry.id())));
        }
        Map<String, LedgerEntry> before = LedgerEntry.awaitEqual(cluster.nodes);

        RollcallProcess last = cluster.awaitLeader();
        try (Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes);
                Watch watch = new Watch(List.of(last), traffic.ids())) {
            cluster.without(last).forEach(RollcallProcess::kill);

            for (int i = 0; i < 3; i++) {
                LedgerEntry.assertRefused(new LedgerEntry("lost", i).put(last));
                LedgerEntry.assertRefused(new LedgerEntry("at-a", 1).readConsistently(last));
                assertThat(LedgerEntry.shown(last)).isEqualTo(before);
                assertThat(last.isReady()).isTrue();
            }
            traffic.assertNoErrors(cluster::output);
            watch.awaitLooks(0, List.of(last));
            watch.assertNothingLost(cluster::output);
        }
    }

    @Test
    void acknowledged_entries_survive_a_kill_of_the_leader_and_then_of_all_nodes() {
        try (Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes);
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, WRITERS)) {

            for (String id : STANDING) {
                new LedgerEntry(id, 1).awaitPut(cluster.nodes.get(0));
            }
            writers.awaitMore(100);
            try (Watch watch = new Watch(cluster.nodes, traffic.ids())) {
                RollcallProcess leader = cluster.awaitLeader();
                leader.kill();
                writers.awaitNext();

                writers.awaitMore(100);
                leader.started();
                writers.awaitMore(50);
                traffic.assertNoErrors(cluster::output);
                watch.assertNothingLost(cluster::output);
            }

            cluster.nodes.forEach(RollcallProcess::kill);
            traffic.allIsForgotten();
            writers.stop();
            try (Watch watch = Watch.ofEveryList(cluster.nodes, Set.of(STANDING))) {
                cluster.start();
                // Until the leader has committed again, all nodes can show the same older state.
                Eventually.until(() -> new LedgerEntry(STANDING[0], 1)
                        .readConsistently(cluster.a)
                        .isGood());
                writers.assertKept(cluster, STANDING);
                watch.awaitLooks(0, cluster.nodes);
                watch.assertNothingLost(cluster::output);
            }
            traffic.assertNoErrors(cluster::output);
        }
    }
}
