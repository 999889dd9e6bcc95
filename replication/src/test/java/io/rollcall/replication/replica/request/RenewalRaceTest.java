package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.replication.lease.HeadStart;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.testkit.random.Repetitions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real threads at the very moment at which a lease ends. */
@Tag("system")
class RenewalRaceTest {
    private static final int ROUNDS = Repetitions.of(400);

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownNow();
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void no_renewal_is_answered_done_for_an_instance_that_is_evicted() throws Exception {
        TestNode node = TestNode.withoutSelfPreservation();
        CyclicBarrier start = new CyclicBarrier(3);
        HeadStart headStart = new HeadStart();
        int evicted = 0;
        int round = 0;
        // On a busy machine, one side may need more rounds to win once.
        for (; round < ROUNDS || (round < 50 * ROUNDS && (evicted == 0 || evicted == round)); round++) {
            node.register(up("a", 1, 2));
            node.passSeconds(1);
            node.time.advance(Duration.ofSeconds(1));
            Future<RequestOutcome> one = threads.submit(() -> {
                start.await();
                headStart.first();
                return node.renew("a");
            });
            Future<RequestOutcome> two = threads.submit(() -> {
                start.await();
                headStart.first();
                return node.renew("a");
            });
            start.await();
            headStart.second();
            node.replica.expiry().tick();
            boolean renewed = List.of(one.get(), two.get()).contains(RequestOutcome.DONE);
            assertThat(node.has("a")).as("round %d", round).isEqualTo(renewed);
            evicted += renewed ? 0 : 1;
            headStart.won(renewed);
        }
        // Had only one side ever won, this would have proved nothing.
        assertThat(evicted).isBetween(1, round - 1);
    }

    @Test
    void a_renewal_is_never_answered_unknown_while_its_instance_registers_anew() throws Exception {
        TestNode node = new TestNode();
        node.register(up("a"));
        AtomicBoolean done = new AtomicBoolean();
        Future<Integer> unknown = threads.submit(() -> {
            int answers = 0;
            while (!done.get()) {
                answers += node.renew("a").equals(RequestOutcome.DONE) ? 0 : 1;
            }
            return answers;
        });
        for (int i = 0; i < 5_000; i++) {
            node.register(saying(up("a"), i % 2 == 0 ? "this" : "that"));
        }
        done.set(true);
        assertThat(unknown.get()).isZero();
    }

    @Test
    void the_listener_gets_changes_in_the_order_in_which_they_are_listed() throws Exception {
        TestNode node = new TestNode();
        Future<?> other = threads.submit(() -> {
            for (int i = 0; i < 2_000; i++) {
                node.register(saying(up("a"), "x" + i));
                node.cancel("a");
            }
        });
        for (int i = 0; i < 2_000; i++) {
            node.register(saying(up("a"), "y" + i));
            node.cancel("a");
        }
        other.get();
        boolean there = false;
        for (LiveInstance change : node.changes) {
            boolean deleted = change.action() == ActionType.DELETED;
            assertThat(deleted && !there)
                    .as("a change that takes away what is not there")
                    .isFalse();
            there = !deleted;
        }
        assertThat(node.has("a")).isFalse();
    }
}
