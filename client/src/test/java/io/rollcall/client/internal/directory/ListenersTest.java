package io.rollcall.client.internal.directory;

import static io.rollcall.client.ClientFixtures.added;
import static io.rollcall.client.ClientFixtures.answer;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.hash;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientFixtures;
import io.rollcall.client.ClientRig;
import io.rollcall.client.Directory;
import io.rollcall.client.Subscription;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.Applications;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When listeners are called, and that a failing listener does not affect the client. */
class ListenersTest {
    private static final Instance ONE = up("ORDERS", "o-1");
    private static final Instance TWO = up("ORDERS", "o-2");
    private static final Instance STOCK = up("STOCK", "s-1");

    private final List<List<Instance>> received = new ArrayList<>();

    private static void next(ClientRig rig, Applications applications) {
        rig.servers.answer("a", new RegistryReply.Listed(applications));
        rig.advance(Duration.ofSeconds(30));
    }

    @Test
    void a_listener_receives_the_current_instances_and_then_each_change() {
        ClientRig rig = ClientRig.listing(ONE);
        rig.client.listen("orders", received::add);
        assertThat(received).containsExactly(List.of(ONE));

        next(rig, answer(hash(ONE, TWO), added(TWO)));
        assertThat(received).containsExactly(List.of(ONE), List.of(ONE, TWO));
    }

    @Test
    void changes_of_other_applications_do_not_call_a_listener() {
        ClientRig rig = ClientRig.listing(ONE, STOCK);
        rig.client.listen("ORDERS", received::add);
        next(rig, answer(hash(ONE), ClientFixtures.deleted(STOCK)));
        assertThat(received).hasSize(1);
    }

    @Test
    void a_full_list_without_changes_does_not_call_a_listener() {
        ClientRig rig = ClientRig.listing(ONE);
        rig.client.listen("ORDERS", received::add);
        Directory before = rig.client.directory();
        rig.servers.answer(
                "a",
                request -> request instanceof RegistryRequest.FetchAll
                        ? new RegistryReply.Listed(full(ONE))
                        : new RegistryReply.Refused(403));
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.client.directory()).isNotSameAs(before);
        assertThat(received).hasSize(1);
    }

    @Test
    void an_instance_that_goes_down_disappears_from_the_list() {
        ClientRig rig = ClientRig.listing(ONE, TWO);
        rig.client.listen("ORDERS", received::add);
        Instance down = TWO.withStatus(InstanceStatus.DOWN);
        next(rig, answer(hash(ONE, down), added(down)));
        assertThat(received.get(received.size() - 1)).containsExactly(ONE);
    }

    @Test
    void a_failing_listener_is_counted_and_called_again() {
        ClientRig rig = ClientRig.listing(ONE);
        rig.client.listen("ORDERS", instances -> {
            received.add(instances);
            throw new IllegalStateException("listener");
        });
        next(rig, answer(hash(ONE, TWO), added(TWO)));
        assertThat(received).hasSize(2);
        assertThat(rig.client.counts().failedListeners()).isEqualTo(2);
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void a_closed_subscription_receives_nothing() {
        ClientRig rig = ClientRig.listing(ONE);
        Subscription subscription = rig.client.listen("ORDERS", received::add);
        subscription.close();
        next(rig, answer(hash(ONE, TWO), added(TWO)));
        assertThat(received).hasSize(1);
    }

    @Test
    void a_slow_listener_gets_one_call_for_many_changes() {
        List<Runnable> waiting = new ArrayList<>();
        Directory[] known = {ClientFixtures.directory(full(ONE))};
        Listeners listeners = new Listeners(waiting::add, () -> known[0], new EventCounter());
        Subscription unused = listeners.add("ORDERS", received::add, CompletableFuture.completedFuture(null));
        for (int i = 0; i < 1_000; i++) {
            Directory before = known[0];
            known[0] = ClientFixtures.directory(full(ONE, up("ORDERS", "n-" + i)));
            listeners.changed(before, known[0]);
        }
        assertThat(waiting).hasSize(1);
        waiting.get(0).run();
        assertThat(received).hasSize(1);
        assertThat(received.get(0)).extracting(Instance::id).containsExactly("o-1", "n-999");
    }
}
