package io.rollcall.server.system.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.RaftMembers;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.server.process.traffic.LedgerWriters;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.LongRun;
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
 * accepts no writes, and ephemeral instances are not affected.
 */
@Tag("system")
@LongRun
class PersistentTroubleIT {
    private static final int CLIENTS = 30;

    @TempDir
    Path folder = Path.of(".");

    /** An entry that contains a number. One writer increments it, and readers know the last acknowledged value. */
    private static final class Counter implements AutoCloseable {
        private static final String ID = "counter";
        private static final Duration PAUSE = Duration.ofMillis(20);

        private final List<RollcallProcess> nodes;
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final AtomicInteger fresh = new AtomicInteger();
        private final ConcurrentLinkedQueue<String> stale = new ConcurrentLinkedQueue<>();
        private final BackgroundTasks tasks;
        private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
        /** Only the writer uses this field. */
        private int number;

        Counter(List<RollcallProcess> nodes) {
            this.nodes = nodes;
            tasks = new BackgroundTasks(1 + 2 * nodes.size());
            tasks.pausing(PAUSE, this::count);
            Eventually.until(() -> acknowledged.get() > 0);
            for (RollcallProcess node : nodes) {
                tasks.pausing(PAUSE, () -> read(node));
                tasks.pausing(PAUSE, () -> read(node));
            }
        }

        private void count() {
            number++;
            LedgerEntry entry = new LedgerEntry(ID, number);
            RollcallProcess node = nodes.get(number % nodes.size());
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

        private void read(RollcallProcess node) {
            int known = acknowledged.get();
            HttpAnswer answer = new LedgerEntry(ID, 0).readConsistently(node);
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
        try (ProcessCluster cluster = new ProcessCluster(folder).persistent().start();
                Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes);
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 2);
                Counter counter = new Counter(cluster.nodes)) {
            writers.awaitMore(30);
            for (int round = 0; round < 2; round++) {
                RollcallProcess leader = cluster.awaitLeader();
                leader.pause();
                writers.awaitNext();
                // These reads wait at the suspended leader, which lacks changes that were acknowledged before them.
                int known = counter.acknowledged.get();
                List<CompletableFuture<HttpAnswer>> waiting = new ArrayList<>();
                for (int i = 0; i < 8; i++) {
                    waiting.add(CompletableFuture.supplyAsync(
                            () -> new LedgerEntry(Counter.ID, 0).readConsistently(leader)));
                }
                writers.awaitMore(50);
                Eventually.pass(Duration.ofSeconds(2));
                leader.resume();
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
            Eventually.until("enough consistent reads", () -> counter.fresh.get() > 100);
            writers.stop();
            counter.stop();
            assertThat(counter.stale).as(cluster::output).isEmpty();

            writers.assertKept(cluster, Counter.ID);
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void an_isolated_member_accepts_no_writes_and_catches_up_after_its_return() {
        try (ProxyNetwork links = new ProxyNetwork();
                ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent(new RaftMembers(links))
                        .start();
                Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes);
                LedgerWriters writers = LedgerWriters.overSlowLinks(cluster.nodes, 4)) {
            writers.awaitMore(50);
            RollcallProcess leader = cluster.awaitLeader();
            for (RollcallProcess cutOff :
                    List.of(leader, cluster.without(leader).get(0))) {
                links.isolate(cutOff.name());
                writers.awaitNext();
                Map<String, LedgerEntry> seen = LedgerEntry.shown(cutOff);
                LedgerEntry entry = new LedgerEntry("at-the-minority", 1);
                LedgerEntry.assertRefused(entry.put(cutOff));
                LedgerEntry.assertRefused(entry.readConsistently(cutOff));
                assertThat(seen).isNotEmpty();
                assertThat(LedgerEntry.shown(cutOff)).isEqualTo(seen);
                assertThat(cutOff.isReady()).isTrue();
                writers.awaitMore(50);
                links.heal();
                cluster.awaitLeader();

                entry.awaitPut(cutOff);
                // This can take longer on a busy machine, where the isolated member can start another election.
                entry.awaitCancel(cutOff);
            }
            writers.stop();
            writers.assertKept(cluster);
            traffic.assertNoErrors(cluster::output);
        }
    }

    /** Returns the time that nine of ten renewals need at most. */
    private static Duration usualRenewal(Traffic traffic) {
        return traffic.nextRenewals(100).get(89);
    }

    @Test
    void renewals_do_not_wait_for_a_leader() {
        try (ProcessCluster cluster = new ProcessCluster(folder).persistent().start();
                Traffic traffic = Traffic.steady(CLIENTS, cluster.nodes);
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4)) {
            writers.awaitMore(100);
            RollcallProcess left = cluster.awaitLeader();
            List<RollcallProcess> others = cluster.without(left);
            others.get(0).kill();
            writers.awaitNext();
            Duration with = usualRenewal(traffic);
            others.get(1).kill();
            Eventually.until(() -> left.raft().path("leader").isNull());
            Eventually.pass(Duration.ofSeconds(3));
            int acknowledged = writers.acknowledged();
            Duration without = usualRenewal(traffic);

            assertThat(writers.acknowledged()).isEqualTo(acknowledged);
            assertThat(writers.refused()).isNotEmpty().allSatisfy(refused -> {
                assertThat(refused.header("Retry-After")).isNotEmpty();
                assertThat(refused.detail()).isNotBlank();
            });
            // A renewal that waited for Raft would take seconds. The benchmarks measure finer differences.
            assertThat(without).isLessThan(with.multipliedBy(3).plusSeconds(1));
            traffic.assertNoErrors(cluster::output);
        }
    }

    @Test
    void a_restarted_node_without_a_leader_serves_ephemeral_instances_at_once() {
        try (ProxyNetwork links = new ProxyNetwork();
                ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent(new RaftMembers(links))
                        .with("sync.timeout=5m")
                        .start();
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4)) {
            writers.awaitMore(100);
            writers.stop();
            Map<String, LedgerEntry> before = LedgerEntry.awaitEqual(cluster.nodes);
            RollcallProcess node = cluster.b;
            links.isolate(node.name());
            node.kill();
            node.started();

            assertThat(node.raft().path("leader").isNull()).isTrue();
            assertThat(LedgerEntry.shown(node)).as(cluster::output).isEqualTo(before);
            FleetInstance.assertServedAt(node);
        }
    }

    @Test
    void a_node_that_restarts_alone_lists_its_earlier_entries() {
        try (ProcessCluster cluster = new ProcessCluster(folder)
                        .persistent()
                        .with("sync.timeout=1s")
                        .start();
                LedgerWriters writers = LedgerWriters.at(cluster.nodes, 4)) {
            writers.awaitMore(100);
            writers.stop();
            Map<String, LedgerEntry> before = LedgerEntry.awaitEqual(cluster.nodes);
            cluster.nodes.forEach(RollcallProcess::kill);
            for (RollcallProcess node : cluster.nodes) {
                node.start();
                try (Watch watch = Watch.ofEveryList(List.of(node), before.keySet())) {
                    node.awaitReady();
                    assertThat(LedgerEntry.shown(node)).as(cluster::output).isEqualTo(before);
                    FleetInstance.assertServedAt(node);
                    LedgerEntry entry = new LedgerEntry("lost", 1);
                    entry.put(node).expect(503);
                    Eventually.pass(Duration.ofSeconds(1));
                    watch.awaitLooks(0, List.of(node));
                    watch.assertNothingLost(cluster::output);
                }
                node.kill();
            }
            cluster.start();
            Map<String, LedgerEntry> after = LedgerEntry.awaitEqual(cluster.nodes);
            // These writes got no answer, so each may or may not have been applied.
            after.remove("lost");
            assertThat(after).isEqualTo(before);
        }
    }
}
