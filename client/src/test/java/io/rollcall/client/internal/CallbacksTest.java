package io.rollcall.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.ManualLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CallbacksTest {
    private final ManualLoop loop = new ManualLoop();
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final List<String> order = new ArrayList<>();
    private boolean hasBacklog;
    private final Callbacks callbacks = new Callbacks(new Supervisor(loop), thread::add, () -> hasBacklog);

    private void runNext() {
        thread.remove().run();
        loop.settle();
    }

    @Test
    void a_confirmation_does_not_need_the_callback_thread_if_no_listener_is_due() {
        callbacks.confirm(() -> order.add("confirmed"));

        assertThat(order).containsExactly("confirmed");
    }

    @Test
    void confirmations_wait_for_a_listener_and_do_not_pile_up() {
        callbacks.execute(() -> order.add("listener"));
        List.of("first", "second", "third").forEach(name -> callbacks.confirm(() -> order.add(name)));
        loop.settle();
        assertThat(order).isEmpty();
        assertThat(thread).hasSize(2);

        runNext();
        runNext();

        assertThat(order).containsExactly("listener", "first", "third");
    }

    @Test
    void a_confirmation_waits_for_the_later_batches_of_a_subscriber() {
        hasBacklog = true;
        callbacks.confirm(() -> order.add("confirmed"));
        runNext();
        assertThat(order).isEmpty();

        hasBacklog = false;
        runNext();

        assertThat(order).containsExactly("confirmed");
    }
}
