package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two Spring Cloud Eureka servers and two Rollcall nodes with 33 renewals and ten changes a second. No live instance is
 * missing at any poll, and after the last change all four have the same content. {@code -Dmixed.seconds=300} sets the
 * duration.
 */
@Tag("system")
class MixedLoadIT {
    private static final int CLIENTS = 332;
    private static final Duration BETWEEN_CHANGES = Duration.ofMillis(100);
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration BEAT = LEASE.dividedBy(3);
    private static final int SECONDS = Integer.getInteger("mixed.seconds", 10);

    private final SplittableRandom random = new SplittableRandom(4);
    private final AtomicInteger unanswered = new AtomicInteger();

    @Test
    void ten_changes_a_second_at_four_servers_leave_no_difference_and_no_gap(@TempDir Path folder) {
        try (MixedCluster cluster = new MixedCluster(folder);
                Traffic clients = new Traffic()) {
            cluster.start();
            Set<String> ids = clients.add(CLIENTS, MixedLoadIT::instance, BEAT, cluster.all, cluster.all.size())
                    .ids();
            cluster.all.forEach(member -> MixedCluster.awaitComplete(member, ids));
            try (Watch watch = new Watch(cluster.all, ids, Duration.ofSeconds(1))) {
                try (BackgroundTasks changes = new BackgroundTasks(1)) {
                    changes.every(BETWEEN_CHANGES, Duration.ZERO, () -> change(cluster, clients));
                    Eventually.pass(Duration.ofSeconds(SECONDS));
                }
                watch.awaitLooks(SECONDS / 10, cluster.all);
                watch.assertNothingLost(cluster::output);
            }

            assertThat(unanswered).as("changes that were not accepted").hasValue(0);
            for (ServerProcess other : cluster.all.subList(1, cluster.all.size())) {
                // This command succeeds only when both have had the same content for three seconds.
                RollcallProcess.run(
                        "diff",
                        cluster.spring1.serviceUrl(),
                        other.serviceUrl(),
                        "--watch",
                        "--for",
                        "3s",
                        "--timeout",
                        "90s");
            }
            compareHeartbeats(cluster);
        }
    }

    private static FleetInstance instance(int number) {
        return FleetInstance.of("load-" + number, LEASE);
    }

    private void change(MixedCluster cluster, Traffic clients) {
        int number = random.nextInt(CLIENTS);
        ServerProcess home = cluster.all.get(number % cluster.all.size());
        boolean isAccepted =
                switch (random.nextInt(4)) {
                    case 0 -> instance(number).setStatus(home, "OUT_OF_SERVICE") == 200;
                    case 1 -> instance(number).removeStatus(home, "UP") == 200;
                    default -> clients.restate(number);
                };
        if (!isAccepted) {
            unanswered.incrementAndGet();
        }
    }

    /**
     * Compares the cost of a replicated heartbeat sent by Rollcall with one sent by a Spring server, without other
     * traffic.
     */
    private static void compareHeartbeats(MixedCluster cluster) {
        Eventually.pass(Duration.ofSeconds(2));
        Heartbeats before = Heartbeats.of(cluster.ours3);
        Eventually.pass(BEAT);
        Heartbeats after = Heartbeats.of(cluster.ours3);
        double ours = (double) (after.sentBytes - before.sentBytes) / (after.sentItems - before.sentItems);
        double theirs =
                (double) (after.receivedBytes - before.receivedBytes) / (after.receivedItems - before.receivedItems);
        // Both figures include the envelope of the batches, up to a fifth, and timing decides how full a batch is.
        assertThat(ours).isLessThanOrEqualTo(theirs * 1.3);
    }

    private record Heartbeats(long sentItems, long sentBytes, long receivedItems, long receivedBytes) {
        static Heartbeats of(ServerProcess node) {
            JsonNode eureka = node.cluster().path("eureka");
            long items = 0;
            long bytes = 0;
            for (JsonNode peer : eureka.path("peers")) {
                for (JsonNode count : peer.path("sent").path("items")) {
                    items += count.asLong();
                }
                bytes += peer.path("sent").path("bytesSent").asLong();
            }
            JsonNode received = eureka.path("received");
            return new Heartbeats(
                    items,
                    bytes,
                    received.path("items").asLong(),
                    received.path("bytes").asLong());
        }
    }
}
