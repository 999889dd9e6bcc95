package io.rollcall.server.system.persistent;

import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.PersistentCluster;
import io.rollcall.server.process.traffic.EphemeralTraffic;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills all nodes at random times, again and again, while clients write persistent entries and renew ephemeral ones.
 * No acknowledged entry may be lost. While at least one node runs, it must answer its clients without an error. {@code
 * mvn verify -pl server -am -Ppersistent -Dkills=50}.
 */
@Tag("system")
class PersistentKillsIT {
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final long SEED = Long.getLong("seed", 1);
    private static final int WRITERS = 4;
    private static final int CLIENTS = 30;
    /** Minimum number of writes between two kills. */
    private static final int WRITES = 40;

    private static final int LONGEST_REST_MILLIS = 2_000;
    private static final int LONGEST_GAP_MILLIS = 400;
    private static final int SHOW_EACH = 10;

    @TempDir
    Path folder = Path.of(".");

    private final Random random = new Random(SEED);

    @Test
    void repeated_kills_of_all_nodes_lose_no_acknowledged_entry_and_fail_no_ephemeral_request() {
        long acknowledged = 0;
        long slowestMillis = 0;
        try (PersistentCluster cluster = PersistentCluster.started(folder);
                EphemeralTraffic traffic = new EphemeralTraffic(cluster.nodes, CLIENTS)) {
            Map<String, LedgerEntry> shown = Map.of();
            for (int kill = 1; kill <= KILLS; kill++) {
                try (LedgerWriters writers = LedgerWriters.goingOn(cluster.nodes, WRITERS, shown)) {
                    writers.awaitMore(WRITES);
                    rest(LONGEST_REST_MILLIS);
                    killAll(cluster);
                    traffic.allIsForgotten();
                    writers.stop();

                    long started = System.nanoTime();
                    cluster.startAll();
                    slowestMillis = Math.max(slowestMillis, (System.nanoTime() - started) / 1_000_000);
                    writers.assertKept(cluster);
                    shown = cluster.awaitEqual();
                    acknowledged += writers.acknowledged();
                }
                traffic.assertNoErrors(cluster::output);
                if (kill % SHOW_EACH == 0) {
                    System.out.println(kill + " of " + KILLS + " kills of all, " + acknowledged
                            + " writes acknowledged, all there; " + traffic.requests()
                            + " ephemeral requests without an error");
                }
            }
            System.out.printf(
                    "%d kills of all nodes, seed %d: %d writes acknowledged and none lost, %d ephemeral requests and no"
                            + " error; slowest from the start of the processes until all are ready and led: %d ms%n",
                    KILLS, SEED, acknowledged, traffic.requests(), slowestMillis);
        }
    }

    /** Kills all nodes, at the same time or one by one. The nodes that still run must serve all clients. */
    private void killAll(PersistentCluster cluster) {
        List<ClusterNode> order = new ArrayList<>(cluster.nodes);
        Collections.shuffle(order, random);
        boolean atOnce = random.nextBoolean();
        for (ClusterNode node : order) {
            node.kill();
            if (!atOnce) {
                rest(LONGEST_GAP_MILLIS);
            }
        }
    }

    private void rest(int mostMillis) {
        Eventually.pass(Duration.ofMillis(random.nextInt(mostMillis)));
    }
}
