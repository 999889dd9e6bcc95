package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.LongRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The disk of the log is full or read-only. Persistent writes report this, and everything else continues.
 */
@Tag("system")
@LongRun
class PersistentDiskIT {
    private static final int CLIENTS = 30;
    private static final LedgerEntry FIRST = new LedgerEntry("first", 1);

    @TempDir
    Path folder = Path.of(".");

    @Test
    void on_a_nearly_full_disk_only_persistent_writes_are_refused() throws IOException {
        try (SmallDisk disk = new SmallDisk(folder.resolve("data"), 96);
                ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("raft.least-disk-mib=24", "raft.snapshot-entries=100")
                        .start();
                Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes)) {
            RollcallProcess a = cluster.a;
            FIRST.awaitPut(a);
            disk.fill(16L << 20);
            for (RollcallProcess node : cluster.nodes) {
                Eventually.until(
                        node + " answers 507",
                        () -> new LedgerEntry("more", 1).put(node).status() == 507);
                HttpAnswer refused = new LedgerEntry("more", 2).put(node);
                assertThat(refused.detail()).contains("nearly full");
                // The answer may have come from the leader. Each node checks its own disk once a second.
                Eventually.until(
                        node + " sees it itself",
                        () -> node.raft().at("/disk/nearlyFull").asBoolean());
                FIRST.readConsistently(node).expect(200);
                assertThat(LedgerEntry.shown(node)).containsEntry("first", FIRST);
                assertThat(node.isReady()).isTrue();
            }
            traffic.assertNoErrors(cluster::output);

            disk.clear();
            cluster.nodes.forEach(node -> new LedgerEntry("after", 1).awaitPut(node));
            assertThat(LedgerEntry.awaitEqual(cluster.nodes)).containsEntry("first", FIRST);
        }
    }

    @Test
    void after_a_full_disk_is_cleared_writes_succeed_again() throws IOException {
        try (SmallDisk disk = new SmallDisk(folder.resolve("data"), 96);
                ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("raft.least-disk-mib=0")
                        .start();
                Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes)) {
            LedgerWriters writers = LedgerWriters.at(cluster.nodes, 2);
            writers.awaitMore(20);
            // The free space is not monitored in this test, so the engine itself meets the full disk.
            disk.fill(0);
            LedgerEntry large = new LedgerEntry("large", 1);
            String body = large.json("x".repeat(200_000));
            Eventually.until("the disk is full", () -> {
                for (RollcallProcess node : cluster.nodes) {
                    node.trySend("PUT", large.path() + "?ephemeral=false", body, ShowsInstances.PATIENCE);
                }
                return cluster.nodes.stream().noneMatch(node -> FIRST.put(node).isGood());
            });
            for (RollcallProcess node : cluster.nodes) {
                HttpAnswer refused = new LedgerEntry("more", 1).put(node);
                assertThat(refused.status()).as(refused::toString).isIn(503, 507);
                assertThat(refused.detail()).isNotBlank();
                assertThat(LedgerEntry.shown(node)).isNotEmpty();
            }
            traffic.assertNoErrors(cluster::output);

            disk.clear();
            cluster.nodes.forEach(node -> FIRST.awaitPut(node));
            cluster.nodes.forEach(node -> large.awaitCancel(node));
            writers.awaitMore(20);
            writers.stop();
            writers.assertKept(cluster, "first", "more", "large");
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void a_member_that_restarts_on_a_full_disk_keeps_its_vote_and_waits_for_space() throws IOException {
        try (SmallDisk disk = new SmallDisk(folder.resolve("data/c"), 64);
                ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("raft.least-disk-mib=8")
                        .start()) {
            RollcallProcess c = cluster.c;
            FIRST.awaitPut(c);
            disk.fill(0);
            // Each new term makes c write its vote file.
            Eventually.until("c has repaired its vote file", () -> {
                for (RollcallProcess node : List.of(cluster.a, cluster.b)) {
                    node.status("POST", "/api/v1/raft/leader?name=" + node, "");
                }
                return c.output().contains("repaired the truncated file");
            });
            c.kill();
            disk.fill(0);

            c.start();
            c.awaitListening();

            Eventually.asserted(() -> {
                assertThat(c.raft().path("state").asText()).isEqualTo("STALLED");
                assertThat(c.raft().path("why").asText()).contains("No space left on device");
            });
            disk.clear();
            Eventually.asserted(
                    () -> assertThat(new LedgerEntry("more", 1).put(c).isGood())
                            .as(cluster::output)
                            .isTrue());
            assertThat(LedgerEntry.awaitEqual(cluster.nodes)).containsOnlyKeys("first", "more");
        }
    }

    @Test
    void a_member_with_a_read_only_directory_runs_and_reports_the_reason() throws IOException {
        Path own = folder.resolve("data").resolve("c");
        try (SmallDisk disk = new SmallDisk(own, 64);
                ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("raft.least-disk-mib=8", "sync.timeout=2s")
                        .start()) {
            RollcallProcess a = cluster.a;
            RollcallProcess c = cluster.c;
            FIRST.awaitPut(c);
            Map<String, LedgerEntry> before = LedgerEntry.awaitEqual(cluster.nodes);
            assertThat(c.stop()).isZero();
            disk.remount("ro");
            c.start();
            c.awaitListening();
            Eventually.asserted(() -> {
                assertThat(c.raft().path("why").asText())
                        .contains("cannot write to the data directory", "Read-only file system");
                c.getJson("/eureka/apps").expectProblem(503, "lacks its persistent entries");
            });
            HttpAnswer refused = new LedgerEntry("more", 1).put(c).expect(503);
            assertThat(refused.detail()).contains("cannot write to the data directory", "Read-only file system");
            new LedgerEntry("more", 2).awaitPut(a);
            // The node is not ready: the other nodes have entries that it lacks.
            HttpAnswer ready = c.trySend("GET", "/health/ready", "", ShowsInstances.PATIENCE)
                    .expect(503);
            assertThat(ready.detail()).contains("cannot write to the data directory", "Read-only file system");

            // While its peers are down, the member lists the entries of its own directory.
            List<RollcallProcess> peers = List.of(a, cluster.b);
            peers.forEach(RollcallProcess::kill);
            Eventually.asserted(() -> assertThat(LedgerEntry.shown(c)).isEqualTo(before));
            FleetInstance.assertServedAt(c);
            peers.forEach(RollcallProcess::start);

            disk.remount("rw");
            cluster.nodes.forEach(RollcallProcess::awaitReady);
            new LedgerEntry("more", 3).awaitPut(c);
            assertThat(LedgerEntry.awaitEqual(cluster.nodes))
                    .containsAllEntriesOf(before)
                    .containsEntry("more", new LedgerEntry("more", 3));
        }
    }

    @Test
    void a_single_node_with_a_read_only_directory_still_serves_ephemeral_instances() throws IOException {
        try (SmallDisk disk = new SmallDisk(folder.resolve("data"), 64);
                RollcallProcess node =
                        new RollcallProcess("data-dir=" + folder.resolve("data"), "raft.least-disk-mib=8")) {
            disk.remount("ro");
            node.started();
            FleetInstance ephemeral = FleetInstance.of("eph", Duration.ofSeconds(90));
            assertThat(ephemeral.register(node)).isEqualTo(204);
            assertThat(FIRST.put(node).expect(503).detail()).contains("Read-only file system");
            assertThat(node.raft().path("why").asText()).contains("Read-only file system");
            assertThat(ephemeral.renew(node)).isEqualTo(200);
            assertThat(node.shows("eph")).isTrue();

            disk.remount("rw");
            FIRST.awaitPut(node);
            assertThat(LedgerEntry.shown(node)).containsExactly(Map.entry("first", FIRST));
        }
    }
}
