package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ClusterNode;
import io.rollcall.server.process.PersistentCluster;
import io.rollcall.server.process.traffic.EphemeralTraffic;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests with a suspended leader, an isolated leader, and no leader. Consistent reads are never stale, a minority
 * accepts no writes, and ephemeral instances are not affected. {@code mvn verify -pl server -am -Ppersistent}.
 */
@Tag("system")
class PersistentTroubleIT {
    private static final int CLIENTS = 60;
    /** Time-out that exceeds all pauses in these tests. */
    private static final Duration AT_LAST = Duration.ofSeconds(30);

    @TempDir
    Path folder = Path.of(".");

    /** An entry that contains a number. One writer increments it, and readers know the last acknowledged value. */
    private static final class Counter implements AutoCloseable {
        private static final String ID = "counter";
        private static final Duration PAUSE = Duration.ofMillis(1);

        private final List<ClusterNode> nodes;
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final AtomicInteger fresh = new AtomicInteger();
        private final ConcurrentLinkedQueue<String> stale = new ConcurrentLinkedQueue<>();
        private final BackgroundTasks tasks;
        private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
        /** Only the writer uses this field. */
        private int number;

        Counter(List<ClusterNode> nodes) {
            this.nodes = nodes;
            tasks = new BackgroundTasks(1 + 2 * nodes.size());
            tasks.pausing(PAUSE, this::count);
            Eventually.until(() -> acknowledged.get() > 0);
            for (ClusterNode node : nodes) {
                tasks.pausing(PAUSE, () -> read(node));
                tasks.pausing(PAUSE, () -> read(node));
            }
        }

        private void count() {
            number++;
            LedgerEntry entry = new LedgerEntry(ID, number);
            ClusterNode node = nodes.get(number % nodes.size());
            if (entry.put(node, Duration.ofSeconds(4)).isGood()) {
                acknowledged.set(number);
            } else {
                unanswered.add(number);
            }
        }

        /**
         * Whether a read is stale: it returned a lower number than was acknowledged before. A write without an answer
         * is an exception, because a suspended node can apply it after it resumes.
         */
        boolean isStale(int seen, int known) {
            return seen < known && !unanswered.contains(seen);
        }

        private void read(ClusterNode node) {
            int known = acknowledged.get();
            HttpAnswer answer = new LedgerEntry(ID, 0).readConsistently(node, AT_LAST);
            if (answer.isGood()) {
                LedgerEntry entry = LedgerEntry.read(answer.json().path("instance"));
                fresh.incrementAndGet();
                if (isStale(entry.number(), known)) {
                    stale.add(node + " shows " + entry.number() + " when " + known + " was acknowledged; " + answer);
                }
            } else if (answer.status() != 503 && answer.status() != 0) {
                stale.add(node + " answers " + answer);
            }
        }

        void stop() {
            tasks.close();
        }

        @Override
        public void close() {
            stop();
        }
    }

    @Test
    void no_consistent_read_is_stale_during_and_after_the_suspension_of_a_leader() {
        try (PersistentCluster cluster = PersistentCluster.started(folder);
                EphemeralTraffic traffic = new EphemeralTraffic(cluster.nodes, CLIENTS);
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 2);
                Counter counter = new Counter(cluster.nodes)) {
            writers.awaitMore(30);
            for (int round = 0; round < 2; round++) {
                ClusterNode leader = cluster.awaitLeader();
                leader.pause();
                long paused = System.nanoTime();
                Duration gap = writers.awaitNext(paused);
                System.out.println("leader paused to next write: " + gap.toMillis() + " ms");
                // These reads wait at the suspended leader, which lacks changes that were acknowledged before them.
                int known = counter.acknowledged.get();
                List<CompletableFuture<HttpAnswer>> waiting = new ArrayList<>();
                for (int i = 0; i < 8; i++) {
                    waiting.add(CompletableFuture.supplyAsync(
                            () -> new LedgerEntry(Counter.ID, 0).readConsistently(leader, AT_LAST)));
                }
                writers.awaitMore(50);
                Eventually.pass(Duration.ofSeconds(2));
                leader.goOn();
                for (CompletableFuture<HttpAnswer> one : waiting) {
                    HttpAnswer answer = one.join();
                    assertThat(answer.status()).isIn(200, 503);
                    if (answer.isGood()) {
                        int seen =
                                LedgerEntry.read(answer.json().path("instance")).number();
                        assertThat(counter.isStale(seen, known))
                                .as("read %d after %d was acknowledged", seen, known)
                                .isFalse();
                    }
                }
                leader.awaitReady();
                writers.awaitMore(30);
            }
            writers.stop();
            counter.stop();
            assertThat(counter.stale).as(cluster::output).isEmpty();
            assertThat(counter.fresh).hasValueGreaterThan(100);
            writers.assertKept(cluster, Counter.ID);
            System.out.println(counter.fresh + " consistent reads, " + writers.acknowledged() + " writes");
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void an_isolated_member_accepts_no_writes_and_catches_up_after_its_return() {
        try (PersistentCluster cluster = PersistentCluster.linked(folder);
                EphemeralTraffic traffic = new EphemeralTraffic(cluster.nodes, CLIENTS);
                LedgerWriters writers = LedgerWriters.overSlowLinks(cluster.nodes, 4)) {
            writers.awaitMore(50);
            ClusterNode leader = cluster.awaitLeader();
            for (ClusterNode cutOff : List.of(leader, cluster.without(leader).get(0))) {
                cluster.isolate(cutOff);
                long cut = System.nanoTime();
                System.out.println("cut off " + (cutOff == leader ? "the leader" : "another") + " to next write: "
                        + writers.awaitNext(cut).toMillis() + " ms");
                Map<String, LedgerEntry> seen = PersistentCluster.shown(cutOff);
                LedgerEntry entry = new LedgerEntry("at-the-minority", 1);
                HttpAnswer write = entry.put(cutOff, AT_LAST);
                HttpAnswer read = entry.readConsistently(cutOff, AT_LAST);
                for (HttpAnswer refused : List.of(write, read)) {
                    assertThat(refused.status()).as(refused::toString).isEqualTo(503);
                    assertThat(refused.header("Retry-After")).isNotEmpty();
                    assertThat(refused.detail()).isNotBlank();
                    assertThat(refused.took()).isLessThan(Duration.ofSeconds(4));
                }
                assertThat(seen).isNotEmpty();
                assertThat(PersistentCluster.shown(cutOff)).isEqualTo(seen);
                assertThat(cutOff.isReady()).isTrue();
                writers.awaitMore(50);
                cluster.heal();
                cluster.awaitLeader();
                long healed = System.nanoTime();
                entry.awaitPut(cutOff);
                System.out.println("healed to a write there: "
                        + Duration.ofNanos(System.nanoTime() - healed).toMillis() + " ms");
                // This can take longer on a busy machine, where the isolated member can start another election.
                entry.awaitCancel(cutOff);
            }
            writers.stop();
            writers.assertKept(cluster);
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void renewals_are_as_fast_without_a_leader_as_with_one() {
        try (PersistentCluster cluster = PersistentCluster.started(folder);
                EphemeralTraffic traffic = new EphemeralTraffic(cluster.nodes, CLIENTS);
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4)) {
            writers.awaitMore(100);
            ClusterNode left = cluster.awaitLeader();
            List<ClusterNode> others = cluster.without(left);
            others.get(0).kill();
            Eventually.pass(Duration.ofSeconds(3));
            traffic.renewals();
            Eventually.pass(Duration.ofSeconds(8));
            EphemeralTraffic.Renewals with = traffic.renewals();
            others.get(1).kill();
            Eventually.until(() -> left.raft().path("leader").isNull());
            Eventually.pass(Duration.ofSeconds(3));
            int acknowledged = writers.acknowledged();
            traffic.renewals();
            Eventually.pass(Duration.ofSeconds(8));
            EphemeralTraffic.Renewals without = traffic.renewals();
            System.out.println("with a leader:    " + with + "\nwithout a leader: " + without);

            assertThat(writers.acknowledged()).isEqualTo(acknowledged);
            assertThat(writers.refused()).isNotEmpty();
            assertThat(writers.refused()).allSatisfy(refused -> {
                assertThat(refused.header("Retry-After")).isNotEmpty();
                assertThat(refused.detail()).isNotBlank();
            });
            assertThat(without.count()).isGreaterThan(with.count() * 9 / 10);
            assertThat(without.p99()).isLessThan(with.p99().multipliedBy(3).plusMillis(100));
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void a_restarted_node_without_a_leader_serves_ephemeral_instances_at_once() {
        try (PersistentCluster cluster = PersistentCluster.linked(folder, "--sync.timeout", "5m");
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4)) {
            writers.awaitMore(100);
            writers.stop();
            Map<String, LedgerEntry> before = cluster.awaitEqual();
            ClusterNode node = cluster.node("b");
            cluster.isolate(node);
            node.kill();
            node.start();

            node.awaitReady();

            assertThat(node.raft().path("leader").isNull()).isTrue();
            assertThat(PersistentCluster.shown(node)).as(cluster::output).isEqualTo(before);
            assertThat(FleetInstance.of("eph", Duration.ofSeconds(90)).register(node))
                    .isEqualTo(204);
            assertThat(node.shows("eph")).isTrue();
        }
    }

    @Test
    void a_node_that_restarts_alone_lists_its_earlier_entries() {
        try (PersistentCluster cluster = PersistentCluster.started(folder, "--sync.timeout", "1s");
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4)) {
            writers.awaitMore(100);
            writers.stop();
            Map<String, LedgerEntry> before = cluster.awaitEqual();
            cluster.nodes.forEach(ClusterNode::kill);
            for (ClusterNode node : cluster.nodes) {
                node.start();
                try (Watch watch = Watch.ofEveryList(List.of(node), before.keySet())) {
                    node.awaitReady();
                    assertThat(PersistentCluster.shown(node))
                            .as(cluster::output)
                            .isEqualTo(before);
                    assertThat(FleetInstance.of("eph", Duration.ofSeconds(90)).register(node))
                            .isEqualTo(204);
                    assertThat(node.shows("eph")).isTrue();
                    LedgerEntry entry = new LedgerEntry("lost", 1);
                    entry.put(node, AT_LAST).expect(503);
                    Eventually.pass(Duration.ofSeconds(1));
                    watch.assertNothingLost(cluster::output);
                    watch.assertLooks(0, List.of(node));
                }
                node.kill();
            }
            cluster.startAll();
            Map<String, LedgerEntry> after = cluster.awaitEqual();
            // These writes got no answer, so each may or may not have been applied.
            after.remove("lost");
            assertThat(after).isEqualTo(before);
        }
    }
}
