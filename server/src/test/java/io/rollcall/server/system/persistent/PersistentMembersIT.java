package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RaftMembers;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Members are replaced, lose their data, move, and authenticate by certificates. The tests use the operators' commands
 * while clients write.
 */
@Tag("system")
@LongRun
class PersistentMembersIT {
    private static final int CLIENTS = 30;

    @TempDir
    Path folder = Path.of(".");

    private static String state(RollcallProcess node) {
        return node.raft().path("state").asText();
    }

    private static void awaitMembers(List<RollcallProcess> nodes, String... names) {
        Eventually.asserted(() -> nodes.forEach(node -> assertThat(node.raft().path("members"))
                .as("members, by " + node)
                .extracting(member -> member.path("name").asText())
                .containsExactlyInAnyOrder(names)));
    }

    @Test
    void a_member_can_be_replaced_and_one_that_lost_its_data_recovers_while_clients_write() throws IOException {
        try (ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("raft.snapshot-entries=100")
                        .start();
                // A removed member refuses lists, so c gets only registrations and renewals.
                Traffic traffic = Traffic.of(CLIENTS, Duration.ofSeconds(20), cluster.nodes)
                        .withVisitors(cluster.without(cluster.c))) {
            RollcallProcess a = cluster.a;
            RollcallProcess b = cluster.b;
            RollcallProcess c = cluster.c;
            try (LedgerWriters writers = LedgerWriters.at(List.of(a, b), 4)) {
                writers.awaitMore(250);
                assertThat(a.operate("snapshot")).contains("seq");
                assertThat(b.operate("snapshot")).contains("seq");

                assertThat(a.operate("remove c")).contains("\"a\"", "\"b\"").doesNotContain("\"c\"");
                awaitMembers(List.of(a, b), "a", "b");
                assertThat(c.stop()).isZero();
                writers.awaitMore(30);
                RollcallProcess d = cluster.replace(c, "d");
                assertThat(d.raft().path("why").asText()).contains("rollcall raft add");

                assertThat(b.operate("add " + cluster.members().member("d"))).contains("\"d\"");
                d.awaitReady();
                Eventually.until(() -> state(d).equals("RUNNING"));
                assertThat(d.raft().path("snapshotIndex").asLong())
                        .as("the new member received a snapshot")
                        .isPositive();
                awaitMembers(cluster.nodes, "a", "b", "d");
                new LedgerEntry("at-d", 1).awaitPut(d);

                // The new member counts for the quorum, so one of the others may stop.
                assertThat(a.stop()).isZero();
                new LedgerEntry("at-d", 2).awaitPut(d);
                a.started();
                assertThat(b.stop()).isZero();
                new LedgerEntry("at-d", 3).awaitPut(d);
                b.started();

                assertThat(d.stop()).isZero();
                assertThat(FileSystemUtils.deleteRecursively(folder.resolve("data/d")))
                        .isTrue();
                writers.awaitMore(30);
                d.start();

                d.awaitReady();
                Eventually.until("d is a member again", () -> state(d).equals("RUNNING"));
                awaitMembers(cluster.nodes, "a", "b", "d");
                new LedgerEntry("at-d", 4).awaitPut(d);
                writers.awaitMore(30);
                writers.stop();
                assertThat(LedgerEntry.awaitEqual(cluster.nodes)).containsEntry("at-d", new LedgerEntry("at-d", 4));
                writers.assertKept(cluster, "at-d");
            }
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void stopped_members_can_move_to_other_addresses() {
        try (ProcessCluster cluster = new ProcessCluster(folder).persistent().start()) {
            LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4);
            writers.awaitMore(60);
            writers.stop();
            for (Runnable move : List.<Runnable>of(
                    () -> ClusterNetwork.NODES.forEach(cluster.members()::move), cluster.members()::swap)) {
                cluster.nodes.forEach(node -> assertThat(node.stop()).isZero());
                move.run();
                cluster.persistent(cluster.members()).start();
                writers.assertKept(cluster);
                for (RollcallProcess node : cluster.nodes) {
                    new LedgerEntry("after-the-move", 1).awaitPut(node);
                    new LedgerEntry("after-the-move", 1).awaitCancel(node);
                    String known = node.raft().path("members").toString();
                    cluster.nodes.forEach(member -> assertThat(known)
                            .contains(cluster.members().member(member.name()).substring(2)));
                }
                // Each member must find the others at their new addresses, whichever of them is the leader.
                RollcallProcess leader = cluster.awaitLeader();
                RollcallProcess next = cluster.without(leader).get(0);
                Awaitility.await(next + " leads")
                        .atMost(Eventually.PATIENCE)
                        .ignoreExceptions()
                        .until(() -> {
                            next.operate("transfer " + next.name());
                            return cluster.awaitLeader() == next;
                        });
                new LedgerEntry("after-the-move", 2).awaitPut(leader);
                new LedgerEntry("after-the-move", 2).awaitCancel(leader);
            }
        }
    }

    @Test
    void members_with_certificates_accept_no_node_without_a_trusted_one() {
        TestIdentity ours = TestIdentity.create(folder, "ours");
        TestIdentity strange = TestIdentity.create(folder, "strange");
        try (ProcessCluster cluster = new ProcessCluster(folder)
                .persistent()
                .with(RaftMembers.tls(ours, ours.certificate()))
                .start()) {
            RollcallProcess victim = cluster.c;
            cluster.nodes.forEach(node -> new LedgerEntry("by-" + node, 1).awaitPut(node));
            Map<String, LedgerEntry> before = LedgerEntry.awaitEqual(cluster.nodes);
            victim.kill();

            // An impostor has the address and name of a member and the name of the cluster, but another key or no
            // certificate at all.
            for (String[] shown : List.of(RaftMembers.tls(strange, strange.certificate()), new String[0])) {
                try (RollcallProcess stranger = new RollcallProcess(
                                "name=c",
                                "sync.timeout=2s",
                                cluster.members().setting("c"),
                                "data-dir=" + folder.resolve("stranger-" + shown.length))
                        .with(shown)) {
                    stranger.start();
                    stranger.awaitListening();
                    LedgerEntry entry = new LedgerEntry("by-a-stranger", 1);
                    for (int i = 0; i < 3; i++) {
                        assertThat(entry.put(stranger).status())
                                .as(stranger::output)
                                .isEqualTo(503);
                    }
                    assertThat(LedgerEntry.shown(stranger)).isIn(null, Map.of());
                    new LedgerEntry("by-a", 2).awaitPut(cluster.a);
                }
            }
            victim.started();
            new LedgerEntry("by-c", 2).awaitPut(victim);
            Map<String, LedgerEntry> after = LedgerEntry.awaitEqual(cluster.nodes);
            assertThat(after.keySet()).isEqualTo(before.keySet());
            assertThat(after.values()).contains(new LedgerEntry("by-a", 2), new LedgerEntry("by-c", 2));
        }
    }
}
