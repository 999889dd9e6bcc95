package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.testkit.ManualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The changes that subscribers receive. A slow, cancelled or failing subscriber does not affect others. */
class ChangesTest {
    private static final Instance ONE = up("ORDERS", "o-1");
    private static final Instance TWO = up("ORDERS", "o-2");
    private static final Instance STOCK = up("STOCK", "s-1");
    private static final Directory EMPTY = ClientFixtures.directory(full());

    private final ManualLoop loop = new ManualLoop();
    private final EventCounter events = new EventCounter();
    private Directory known = EMPTY;
    private final Changes changes = new Changes(loop, Runnable::run, () -> known, events);

    /** Records its signals; the test controls the demand. */
    private static class Recorder implements Flow.Subscriber<RegistryChange> {
        final List<String> received = new ArrayList<>();
        Flow.@Nullable Subscription subscription;

        void request(long count) {
            Objects.requireNonNull(subscription).request(count);
        }

        void cancel() {
            Objects.requireNonNull(subscription).cancel();
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
        }

        @Override
        public void onNext(RegistryChange change) {
            received.add(change.action() + " " + change.key().id() + " "
                    + change.instance().instance().status());
        }

        @Override
        public void onError(Throwable failure) {
            received.add("error " + failure.getMessage());
        }

        @Override
        public void onComplete() {
            received.add("complete");
        }

        List<String> take() {
            List<String> taken = List.copyOf(received);
            received.clear();
            return taken;
        }
    }

    private Recorder subscribed(long demand) {
        return subscribed(new Recorder(), demand);
    }

    private Recorder subscribed(Recorder recorder, long demand) {
        changes.subscribe(recorder);
        loop.settle();
        request(recorder, demand);
        return recorder;
    }

    private void request(Recorder recorder, long count) {
        recorder.request(count);
        loop.settle();
    }

    private void becomes(Instance... instances) {
        Directory before = known;
        known = ClientFixtures.directory(full(instances));
        loop.execute(() -> changes.changed(before, known));
        loop.settle();
    }

    private static Instance down(Instance instance) {
        return instance.withStatus(InstanceStatus.DOWN);
    }

    @Test
    void a_subscriber_first_receives_all_known_instances_and_then_each_change() {
        becomes(ONE, STOCK);
        Recorder recorder = subscribed(Long.MAX_VALUE);
        assertThat(recorder.take()).containsExactly("ADDED o-1 UP", "ADDED s-1 UP");
        becomes(down(ONE), TWO, STOCK);
        assertThat(recorder.take()).containsExactly("MODIFIED o-1 DOWN", "ADDED o-2 UP");
        becomes(down(ONE), TWO);
        becomes(down(ONE), TWO);
        assertThat(recorder.take()).containsExactly("DELETED s-1 UP");
    }

    @Test
    void a_subscriber_receives_no_more_than_it_requested() {
        Recorder recorder = subscribed(2);
        becomes(ONE, TWO, STOCK);
        assertThat(recorder.take()).containsExactly("ADDED o-1 UP", "ADDED o-2 UP");
        request(recorder, 5);
        assertThat(recorder.take()).containsExactly("ADDED s-1 UP");
        becomes(IntStream.range(0, 100).mapToObj(i -> up("MANY", "m-" + i)).toArray(Instance[]::new));
        assertThat(recorder.take()).hasSize(4);
        request(recorder, Long.MAX_VALUE);
        request(recorder, Long.MAX_VALUE);
        assertThat(recorder.take()).hasSize(99);
    }

    @Test
    void only_the_newest_pending_change_of_each_instance_is_delivered() {
        becomes(ONE, TWO);
        Recorder recorder = subscribed(2);
        recorder.take();
        becomes(down(ONE), TWO, STOCK);
        becomes(ONE, down(TWO), STOCK);
        becomes(down(ONE), down(STOCK));
        for (int i = 0; i < 1_000; i++) {
            becomes(down(ONE), down(STOCK), up("ORDERS", "n-" + i));
        }
        becomes(down(ONE), TWO, down(STOCK));
        request(recorder, Long.MAX_VALUE);
        assertThat(recorder.take()).containsExactlyInAnyOrder("MODIFIED o-1 DOWN", "MODIFIED o-2 UP", "ADDED s-1 DOWN");
    }

    @Test
    void a_cancelled_subscriber_receives_nothing_more() {
        Recorder recorder = subscribed(Long.MAX_VALUE);
        Recorder other = subscribed(Long.MAX_VALUE);
        becomes(ONE);
        recorder.cancel();
        recorder.cancel();
        recorder.request(1);
        becomes(ONE, TWO);
        assertThat(recorder.take()).containsExactly("ADDED o-1 UP");
        assertThat(other.take()).hasSize(2);
    }

    @Test
    void a_subscriber_that_cancels_within_a_batch_receives_no_more_of_it() {
        Recorder recorder = new Recorder() {
            @Override
            public void onNext(RegistryChange change) {
                super.onNext(change);
                cancel();
            }
        };
        subscribed(recorder, Long.MAX_VALUE);
        becomes(ONE, TWO, STOCK);
        assertThat(recorder.take()).hasSize(1);
    }

    @Test
    void a_failing_subscriber_is_counted_and_cancelled_and_others_continue() {
        Recorder failing = new Recorder() {
            @Override
            public void onNext(RegistryChange change) {
                super.onNext(change);
                throw new IllegalStateException("subscriber");
            }
        };
        subscribed(failing, Long.MAX_VALUE);
        Recorder other = subscribed(Long.MAX_VALUE);
        becomes(ONE, TWO);
        becomes(ONE);
        assertThat(failing.take()).hasSize(1);
        assertThat(other.take()).hasSize(3);
        assertThat(events.counts().failedListeners()).isEqualTo(1);
    }

    @Test
    void a_request_of_zero_is_an_error() {
        Recorder recorder = subscribed(0);
        becomes(ONE);
        request(recorder, 1);
        assertThat(recorder.take()).containsExactly("error demand of 0 is not more than zero");
    }

    @Test
    void a_slow_subscriber_does_not_delay_the_loop() {
        List<Runnable> queued = new ArrayList<>();
        Changes behind = new Changes(loop, queued::add, () -> known, events);
        Recorder recorder = new Recorder();
        behind.subscribe(recorder);
        loop.settle();
        queued.remove(0).run();
        request(recorder, Long.MAX_VALUE);
        for (int i = 0; i < 100; i++) {
            Directory before = known;
            known = ClientFixtures.directory(full(up("ORDERS", "n-" + i)));
            behind.changed(before, known);
            loop.settle();
        }
        assertThat(queued).hasSize(1);
        while (!queued.isEmpty()) {
            queued.remove(0).run();
            loop.settle();
        }
        assertThat(recorder.take()).containsExactly("ADDED n-0 UP", "DELETED n-0 UP", "ADDED n-99 UP");
    }

    @Test
    void every_subscription_completes_once() {
        Recorder recorder = subscribed(1);
        Recorder gone = subscribed(1);
        gone.cancel();
        loop.settle();
        changes.close();
        changes.close();
        becomes(ONE);
        assertThat(recorder.take()).containsExactly("complete");
        assertThat(gone.take()).isEmpty();
        assertThat(subscribed(1).take()).containsExactly("complete");
    }

    @Test
    void changes_found_by_polling_are_published_too() {
        ClientRig rig = ClientRig.listing(ONE, down(STOCK));
        Recorder recorder = new Recorder();
        rig.client.changes().subscribe(recorder);
        rig.loop.settle();
        recorder.request(Long.MAX_VALUE);
        rig.loop.settle();
        assertThat(recorder.take()).containsExactly("ADDED o-1 UP", "ADDED s-1 DOWN");
        rig.close();
        assertThat(recorder.take()).containsExactly("complete");
    }
}
