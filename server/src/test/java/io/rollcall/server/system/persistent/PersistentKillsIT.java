package io.rollcall.server.system.persistent;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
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
 * -Dkills=50} repeats it more often.
 */
@Tag("system")
@LongRun
class PersistentKillsIT {
    private static final int KILLS = Integer.getInteger("kills", 2);
    private static final long SEED = Long.getLong("seed", 1);
    private static final int WRITERS = 4;
    private static final int CLIENTS = 30;
    /** Minimum number of writes between two kills. */
    private static final int WRITES = 40;

    private static final int LONGEST_REST_MILLIS = 2_000;
    private static final int LONGEST_GAP_MILLIS = 400;

    @TempDir
    Path folder = Path.of(".");

    private final Random random = new Random(SEED);

    @Test
    void repeated_kills_of_all_nodes_lose_no_acknowledged_entry_and_fail_no_ephemeral_request() {
        try (ProcessCluster cluster = new ProcessCluster(folder).persistent().start();
                Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes)) {
            Map<String, LedgerEntry> shown = Map.of();
            for (int kill = 1; kill <= KILLS; kill++) {
                try (LedgerWriters writers = LedgerWriters.goingOn(cluster.nodes, WRITERS, shown)) {
                    writers.awaitMore(WRITES);
                    rest(LONGEST_REST_MILLIS);
                    killAll(cluster);
                    traffic.allIsForgotten();
                    writers.stop();

                    cluster.start();

                    writers.assertKept(cluster);
                    shown = LedgerEntry.awaitEqual(cluster.nodes);
                }
                traffic.assertNoErrors(cluster::output);
            }
        }
    }

    /** Kills all nodes, at the same time or one by one. The nodes that still run must serve all clients. */
    private void killAll(ProcessCluster cluster) {
        List<RollcallProcess> order = new ArrayList<>(cluster.nodes);
        Collections.shuffle(order, random);
        boolean atOnce = random.nextBoolean();
        for (RollcallProcess node : order) {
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
