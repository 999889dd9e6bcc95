package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two Spring Cloud Eureka servers and two Rollcall nodes with 1,000 instances and ten changes a second. No live
 * instance is missing at any poll, and after the last change all four have the same content. {@code
 * -Dmixed.seconds=300} sets the duration.
 */
@Tag("system")
class MixedLoadIT {
    private static final int CLIENTS = 1_000;
    private static final Duration BETWEEN_CHANGES = Duration.ofMillis(100);
    private static final Duration LEASE = Duration.ofSeconds(90);
    private static final Duration BEAT = LEASE.dividedBy(3);
    private static final int SECONDS = Integer.getInteger("mixed.seconds", 40);

    private final SplittableRandom random = new SplittableRandom(4);
    private final AtomicInteger unanswered = new AtomicInteger();

    /** A client that uses one server and repeatedly changes its registration there. */
    private final class Client {
        private final MixedMember at;
        private FleetInstance instance;

        Client(FleetInstance instance, MixedMember at) {
            this.instance = instance;
            this.at = at;
        }

        private void require(int status, int expected) {
            if (status != expected) {
                unanswered.incrementAndGet();
            }
        }

        synchronized void register() {
            require(instance.register(at), 204);
        }

        synchronized void renew() {
            if (instance.renew(at) != 200) {
                register();
            }
        }

        synchronized void restate() {
            instance = instance.changed("after " + instance.dirty());
            register();
        }

        synchronized void outOfService() {
            require(instance.setStatus(at, "OUT_OF_SERVICE"), 200);
        }

        synchronized void inService() {
            require(instance.removeStatus(at, "UP"), 200);
        }
    }

    @Test
    void ten_changes_a_second_at_four_servers_leave_no_difference_and_no_gap(@TempDir Path folder) {
        try (MixedCluster cluster = new MixedCluster(folder);
                BackgroundTasks tasks = new BackgroundTasks(8)) {
            cluster.startAll();
            List<Client> clients = new ArrayList<>();
            Set<String> ids = new TreeSet<>();

            for (int number = 0; number < CLIENTS; number++) {
                Client client = new Client(
                        FleetInstance.of("load-" + number, LEASE), cluster.all.get(number % cluster.all.size()));
                clients.add(client);
                ids.add(client.instance.id());
                client.register();
                tasks.every(BEAT, BEAT.multipliedBy(number).dividedBy(CLIENTS), client::renew);
            }
            cluster.all.forEach(member -> MixedCluster.awaitComplete(member, ids));
            try (Watch watch = new Watch(cluster.all, ids, Duration.ofSeconds(1))) {
                Runnable endChanges = tasks.every(BETWEEN_CHANGES, Duration.ZERO, () -> change(clients));
                Eventually.pass(Duration.ofSeconds(SECONDS));
                endChanges.run();
                watch.assertNothingLost(cluster::output);
                watch.assertLooks(SECONDS / 10, cluster.all);
            }

            assertThat(unanswered)
                    .as("requests that were not answered as they should")
                    .hasValue(0);
            for (MixedMember other : cluster.all.subList(1, cluster.all.size())) {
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

    private void change(List<Client> clients) {
        Client client = clients.get(random.nextInt(clients.size()));
        switch (random.nextInt(4)) {
            case 0 -> client.outOfService();
            case 1 -> client.inService();
            default -> client.restate();
        }
    }

    /**
     * Compares the cost of a replicated heartbeat sent by Rollcall with one sent by a Spring server, without other
     * traffic.
     */
    private static void compareHeartbeats(MixedCluster cluster) {
        Eventually.pass(Duration.ofSeconds(2));
        Traffic before = Traffic.of(cluster.ours3);
        Eventually.pass(BEAT.plusSeconds(5));
        Traffic after = Traffic.of(cluster.ours3);
        double ours = (double) (after.sentBytes - before.sentBytes) / (after.sentItems - before.sentItems);
        double theirs =
                (double) (after.receivedBytes - before.receivedBytes) / (after.receivedItems - before.receivedItems);
        System.out.printf(
                Locale.ROOT,
                "bytes of a heartbeat between old and new: ours %.1f (%d sent), theirs %.1f (%d received)%n",
                ours,
                after.sentItems - before.sentItems,
                theirs,
                after.receivedItems - before.receivedItems);
        assertThat(ours).isLessThanOrEqualTo(theirs * 1.02);
    }

    private record Traffic(long sentItems, long sentBytes, long receivedItems, long receivedBytes) {
        static Traffic of(MixedMember node) {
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
            return new Traffic(
                    items,
                    bytes,
                    received.path("items").asLong(),
                    received.path("bytes").asLong());
        }
    }
}
