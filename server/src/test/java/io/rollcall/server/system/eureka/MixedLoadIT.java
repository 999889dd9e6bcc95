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
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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
@LongRun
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
            compareHeartbeats(cluster);
            clients.add(CLIENTS, MixedLoadIT::instance, BEAT, cluster.all, cluster.all.size());
            cluster.all.forEach(member -> member.awaitListed(clients.ids()));
            try (Watch watch = new Watch(cluster.all, clients.ids(), Duration.ofSeconds(1))) {
                try (BackgroundTasks changes = new BackgroundTasks(1)) {
                    changes.every(BETWEEN_CHANGES, Duration.ZERO, () -> change(cluster, clients));
                    // The duration of the load.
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
        }
    }

    private static FleetInstance instance(int number) {
        return FleetInstance.of("load-" + number, LEASE);
    }

    private void change(MixedCluster cluster, Traffic clients) {
        int number = random.nextInt(CLIENTS);
        ServerProcess home = cluster.all.get(number % cluster.all.size());
        boolean isAccepted = switch (random.nextInt(4)) {
            case 0 -> instance(number).setStatus(home, "OUT_OF_SERVICE") == 200;
            case 1 -> instance(number).removeStatus(home, "UP") == 200;
            default -> clients.restate(number);
        };
        if (!isAccepted) {
            unanswered.incrementAndGet();
        }
    }

    /** Compares the size of a batch with one heartbeat from Rollcall with that of one from a Spring server. */
    private static void compareHeartbeats(MixedCluster cluster) {
        FleetInstance instance = FleetInstance.of("beating", Duration.ofHours(1));
        assertThat(instance.register(cluster.ours3)).isEqualTo(204);
        cluster.awaitEverywhere(instance, "UP"::equals);
        Eventually.asserted(() -> {
            // The first renewals flush all that was on its way.
            Batches before = renew(cluster, instance);
            Batches after = renew(cluster, instance);
            double ours = (double) (after.sentBytes - before.sentBytes) / (after.sent - before.sent);
            double theirs = (double) (after.receivedBytes - before.receivedBytes) / (after.received - before.received);
            assertThat(ours).isLessThanOrEqualTo(theirs * 1.02);
        });
    }

    /** Renews at a member of each kind, and waits until the node has sent two batches and received one. */
    private static Batches renew(MixedCluster cluster, FleetInstance instance) {
        Batches before = Batches.of(cluster.ours3);
        assertThat(instance.renew(cluster.ours3)).isEqualTo(200);
        assertThat(instance.renew(cluster.spring1)).isEqualTo(200);
        return Eventually.present(
                "the heartbeats",
                () -> Optional.of(Batches.of(cluster.ours3))
                        .filter(now ->
                                now.queued == 0 && now.sent >= before.sent + 2 && now.received > before.received));
    }

    private record Batches(long queued, long sent, long sentBytes, long received, long receivedBytes) {
        static Batches of(ServerProcess node) {
            JsonNode eureka = node.cluster().path("eureka");
            return new Batches(
                    sum(eureka.path("peers"), "queued"),
                    sum(eureka.path("peers"), "batches"),
                    sum(eureka.path("peers"), "bytesSent"),
                    eureka.at("/received/batches").asLong(),
                    eureka.at("/received/bytes").asLong());
        }

        private static long sum(JsonNode peers, String field) {
            return peers.findValues(field).stream().mapToLong(JsonNode::asLong).sum();
        }
    }
}
