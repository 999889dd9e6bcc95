package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Drives a hub on a loop with virtual time. */
class WatchHubTest {
    private final WatchRig rig = new WatchRig();

    @Test
    void answered_polls_leave_no_timers() {
        rig.register("SHOP", "shop-1");
        List<ScriptedConnection> polls = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            polls.add(rig.poll(null, Duration.ofSeconds(60)));
        }

        rig.settle();

        assertThat(polls).allMatch(poll -> poll.finished);
        assertThat(rig.loop.waiting()).as("timers: the next beat").isEqualTo(1);
    }

    @Test
    void a_node_that_may_not_be_read_drops_an_old_view_without_room_and_sends_the_missed_changes_later() {
        WatchRig small = new WatchRig(32 << 20);
        registerLarge(small, "x");
        ScriptedConnection stream = small.settledStream();
        WeakReference<Object> oldView = new WeakReference<>(small.views.current(Namespace.PUBLIC));
        stream.written.clear();

        small.mayBeRead = false;
        small.register("SHOP", "comes");
        small.settle();
        registerLarge(small, "y");
        small.pass(Duration.ofSeconds(2));

        Eventually.until(() -> {
            System.gc();
            return oldView.refersTo(null);
        });
        assertThat(stream.text()).doesNotContain("comes");
        small.mayBeRead = true;
        small.pass(Duration.ofSeconds(1));
        assertThat(stream.text()).contains("event: changes", "comes", "large-9").doesNotContain("event: snapshot");
    }

    private static void registerLarge(WatchRig to, String letter) {
        for (int i = 0; i < 10; i++) {
            Instance large = Instances.up("SHOP", "large-" + i).withMetadata(Map.of("a", letter.repeat(100_000)));
            to.replica.register(Instances.registered(large), RequestOrigin.CLIENT);
        }
    }

    @Test
    void a_delivery_lasts_from_the_change_until_the_connection_accepts_it() {
        rig.register("SHOP", "shop-1");
        rig.stream(WatchFilter.ALL, null);
        ScriptedConnection slow = rig.settledStream();
        assertThat(rig.hub.deliveries().count()).as("without a change").isZero();

        slow.accept(0);
        rig.register("SHOP", "shop-2");
        rig.settle();
        assertThat(rig.hub.deliveries().count()).isEqualTo(1);
        assertThat(rig.hub.deliveries().seconds()).isLessThan(0.01);

        rig.pass(Duration.ofSeconds(3));
        slow.accept(Integer.MAX_VALUE);
        rig.settle();
        assertThat(rig.hub.deliveries().count()).isEqualTo(2);
        assertThat(rig.hub.deliveries().seconds()).isBetween(3.0, 3.1);
    }

    /** Takes a few seconds. If each look-up compared all filters, it would take many minutes. */
    @Test
    @Tag("system")
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void filters_with_equal_hash_codes_cost_no_more_than_others() {
        List<ScriptedConnection> watchers = new ArrayList<>();
        for (int i = 0; i < 1 << 14; i++) {
            StringBuilder name = new StringBuilder();
            for (int bit = 0; bit < 14; bit++) {
                name.append((i >> bit & 1) == 0 ? "Aa" : "BB");
            }
            watchers.add(rig.stream(WatchRig.vips(name.toString()), null));
        }

        rig.pass(Duration.ofMinutes(2));

        assertThat(watchers).allMatch(watcher -> watcher.written.size() > 19);
    }

    @Test
    void a_watcher_is_disconnected_when_rendering_fails_and_receives_what_it_missed_when_it_resumes() throws Exception {
        rig.register("SHOP", "shop-1");
        ScriptedConnection watcher = rig.stream(WatchFilter.ALL, null);
        ScriptedConnection other = rig.stream(WatchRig.vips("none"), null);
        rig.settle();
        Function<LiveInstance, byte[]> json = rig.json;
        rig.json = shown -> {
            throw new IllegalStateException("on purpose");
        };
        rig.register("SHOP", "shop-2");
        ScriptedConnection arriving = rig.stream(WatchFilter.ALL, watcher.token());

        rig.settle();

        assertThat(List.of(watcher, arriving)).allMatch(connection -> connection.aborted);
        assertThat(other.aborted).isFalse();
        assertThat(rig.hub.watchers()).isEqualTo(1);
        rig.json = json;
        ScriptedConnection back = rig.stream(WatchFilter.ALL, watcher.token());
        rig.settle();
        assertThat(back.text()).contains("{\"id\":\"shop-2\"}").doesNotContain("shop-1");
    }

    @Test
    void a_waiting_long_poll_is_sent_blanks_to_detect_a_closed_connection() throws Exception {
        ScriptedConnection stream = rig.settledStream();
        ScriptedConnection poll = rig.poll(stream.token(), Duration.ofSeconds(60));

        rig.pass(Duration.ofSeconds(15));

        assertThat(poll.written).hasSizeBetween(2, 3).containsOnly(" ");
        rig.register("SHOP", "shop-1");
        rig.settle();
        assertThat(poll.finished).isTrue();
        assertThat(new ObjectMapper().readTree(poll.text()).path("changes")).hasSize(1);
    }

    @Test
    void an_answered_long_poll_counts_as_a_poller() throws Exception {
        ScriptedConnection stream = rig.settledStream();
        rig.poll(stream.token(), Duration.ofSeconds(60));
        rig.settle();
        rig.register("SHOP", "shop-1");

        Audience.Progress delivery = rig.hub.deliver(Namespace.PUBLIC, Set.of(), Duration.ofSeconds(10));
        rig.settle();

        assertThat(delivery.latest()).isEqualTo(new Audience.Delivery(1, 0, 0));
        assertThat(rig.hub.pollers().count()).isEqualTo(new Pollers.Polling(1, Duration.ofSeconds(70)));
    }

    @Test
    void a_long_poll_on_a_stopping_node_gets_its_own_token_back() throws Exception {
        ScriptedConnection stream = rig.settledStream();
        WatchToken before = stream.token();
        rig.register("SHOP", "shop-1");
        rig.settle();
        assertThat(stream.token()).isNotEqualTo(before);
        ScriptedConnection poll = rig.poll(before, Duration.ofSeconds(60));
        ScriptedConnection withoutToken = rig.poll(null, Duration.ofSeconds(60));

        CompletableFuture<Void> ended = rig.hub.end();
        rig.settle();

        assertThat(ended).isDone();
        assertThat(poll.finished).isTrue();
        assertThat(new ObjectMapper().readTree(poll.text()).path("token").asText())
                .isEqualTo(before.text());
        assertThat(withoutToken.aborted).isTrue();
        assertThat(rig.hub.watchers()).isZero();
    }

    @Test
    void delivery_to_a_slow_watcher_is_checked_less_and_less_often() {
        ScriptedConnection slow = rig.settledStream();
        slow.drained = false;

        Audience.Progress delivery = rig.hub.deliver(Namespace.PUBLIC, Set.of(), Duration.ofSeconds(10));
        rig.pass(Duration.ofSeconds(9));

        assertThat(delivery.complete).isNotDone();
        assertThat(slow.drainedCalls).isBetween(10, 200);
        slow.drained = true;
        rig.pass(Duration.ofMillis(200));
        assertThat(delivery.latest()).isEqualTo(new Audience.Delivery(1, 0, 0));
    }

    @Test
    void a_snapshot_of_large_instances_comes_in_small_frames() {
        rig.json = shown -> shown.encoded().members();
        for (int i = 0; i < 20; i++) {
            Instance large = Instances.up("LARGE", "l-" + i).withMoreMetadata(Map.of("text", "x".repeat(100_000)));
            rig.replica.register(Instances.registered(large), RequestOrigin.CLIENT);
        }

        ScriptedConnection watcher = rig.settledStream();

        assertThat(watcher.text().length()).isGreaterThan(2_000_000);
        assertThat(watcher.written.stream().map(String::length)).allMatch(length -> length < 600_000);
    }

    @Test
    void a_watcher_waits_for_room_in_the_heap_budget_and_misses_nothing() {
        ScriptedConnection watcher = rig.settledStream();
        watcher.hasRoom = false;
        rig.register("SHOP", "while-full");
        rig.pass(Duration.ofMinutes(1));
        assertThat(watcher.text()).doesNotContain("while-full");

        watcher.hasRoom = true;
        rig.pass(Duration.ofSeconds(1));

        assertThat(watcher.text()).containsOnlyOnce("while-full");
        assertThat(watcher.aborted).isFalse();
    }

    @Test
    void idle_busy_and_new_streams_each_receive_the_standing_once() {
        ScriptedConnection present = rig.settledStream();
        ScriptedConnection busy = rig.settledStream();
        ScriptedConnection poll = rig.poll(present.token(), Duration.ofSeconds(30));
        busy.accept(0);

        rig.hub.announce(Standing.CUT_OFF);
        ScriptedConnection later = rig.settledStream();
        assertThat(List.of(present.text(), later.text())).allMatch(text -> text.contains("CUT_OFF"));
        busy.accept(100);
        rig.pass(Duration.ofSeconds(15));

        assertThat(List.of(present, busy, later))
                .allSatisfy(stream -> assertThat(stream.text()).containsOnlyOnce("CUT_OFF"));
        assertThat(poll.text()).isBlank();
    }
}
