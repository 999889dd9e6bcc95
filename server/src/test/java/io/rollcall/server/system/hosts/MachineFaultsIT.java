package io.rollcall.server.system.hosts;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of the log, the disk and the clock of node a. Each test prepares that node, and starts its own cluster. */
@Tag("system")
@LongRun
class MachineFaultsIT {
    @TempDir
    Path folder = Path.of(".");

    @Test
    void a_blocked_log_stops_no_replication_and_no_write() throws Exception {
        try (HostCluster cluster = new HostCluster(folder)) {
            cluster.a.with("log.requests=true");
            cluster.start();
            try (Shop shop = new Shop(cluster)) {
                shop.assertNothingLostDuring(() -> {
                    Runnable resume = cluster.a.process().blockOutput();
                    try {
                        overflowLog(cluster.a);
                        // Reset the connections, so that the threads of replication and Raft also write to the blocked
                        // log.
                        cluster.network.resetConnections();
                        Shop.forOneLease(() -> {
                            shop.assertChangesArriveEverywhere();
                            cluster.awaitPersistentWrites(cluster.nodes);
                        });
                        cluster.awaitDoctorSays("problem The log of node a is blocked");
                    } finally {
                        resume.run();
                    }
                });
            }
            Eventually.until(
                    "a line about dropped lines", () -> cluster.a.output().contains("lines were dropped"));
        }
    }

    /** Sends requests until their log lines have filled the output pipe and the node's log queue. */
    private static void overflowLog(RollcallProcess node) {
        Pattern dropped = Pattern.compile("(?m)^registry_log_dropped_lines_total [1-9]");
        Eventually.until("dropped log lines", () -> {
            for (int i = 0; i < 500; i++) {
                node.get("/eureka/apps/" + "X".repeat(200));
            }
            return dropped.matcher(node.get("/metrics").expect(200).text()).find();
        });
    }

    @Test
    void the_majority_and_the_clients_go_on_while_the_disk_of_the_leader_stalls() throws Exception {
        try (HostCluster cluster = new HostCluster(folder)) {
            StallingDisk disk = new StallingDisk(
                    cluster.network.host("a"), cluster.setup.nodeFolder().resolve("rollcall-data"));
            cluster.start();
            List<RollcallProcess> majority = cluster.without(cluster.a);
            try (Shop shop = shopWithClientsAt(cluster.a, cluster)) {
                cluster.makeLeader(cluster.a);
                shop.assertNothingLostDuring(() -> disk.stallDuring(() -> Shop.forOneLease(() -> {
                    cluster.awaitPersistentWrites(majority);
                    shop.awaitCallable(shop.persist(cluster.b), majority);
                    shop.assertChangesArriveEverywhere();
                    cluster.awaitDoctorBlamesOnly(cluster.a, "problem Node a cannot store persistent entries.*disk");
                })));
                cluster.awaitWhole();
                cluster.awaitDoctorFindsNoProblem();
            }
        }
    }

    /**
     * Starts a shop whose two clients connect to the given node. Until both are connected, the other nodes refuse their
     * connections.
     */
    private static Shop shopWithClientsAt(RollcallProcess node, HostCluster cluster) throws IOException {
        cluster.without(node).forEach(other -> cluster.network.refuseLaterHosts(other.name()));
        Shop shop = new Shop(cluster);
        shop.clients.forEach(ShopClient::awaitNode);
        cluster.network.heal();
        return shop;
    }

    @Test
    void doctor_reports_a_fast_clock_only_until_it_is_corrected() throws Exception {
        try (HostCluster cluster = new HostCluster(folder)) {
            ShiftedClock clock = new ShiftedClock(folder.resolve("clock"), Duration.ofHours(2));
            cluster.a.launchWith(clock.launcher(cluster.network.host("a")));
            cluster.start();
            cluster.awaitDoctorSays("problem.* 7\\d{3} s ahead");

            clock.setAhead(Duration.ZERO);

            cluster.awaitDoctorFindsNoProblem();
            cluster.awaitWhole();
        }
    }
}
