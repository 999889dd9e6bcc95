package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BorrowedWatchTest {
    private final WatchRig rig = new WatchRig(1L << 30, "public=west");
    private final RemoteNamespace west = rig.views.remote(new Namespace("west"));

    @BeforeEach
    void copy() {
        west.put(Instances.registered(Instances.up("ORDERS", "in-west")));
    }

    @Test
    void a_switch_is_an_addition_and_a_removal() {
        ScriptedConnection stream = rig.settledStream();
        assertThat(stream.text()).contains("in-west");

        rig.register("ORDERS", "in-east");
        rig.settle();

        assertThat(stream.text())
                .contains("{\"action\":\"ADDED\",\"instance\":{\"id\":\"in-east\"}}")
                .contains("{\"action\":\"DELETED\",\"app\":\"ORDERS\",\"id\":\"in-west\"}");
    }

    @Test
    void a_poll_with_a_current_token_waits_for_a_change_of_the_remote() {
        WatchToken token = rig.settledStream().token();
        ScriptedConnection poll = rig.poll(token, Duration.ofSeconds(30));
        rig.settle();
        assertThat(poll.text()).isBlank();

        west.put(Instances.registered(Instances.up("ORDERS", "second")));
        rig.settle();

        assertThat(poll.text()).contains("\"snapshot\":false").contains("second");
    }

    @Test
    void a_watcher_that_missed_a_change_of_the_remote_gets_that_change() {
        WatchToken token = rig.settledStream().token();
        west.remove(new InstanceKey("ORDERS", "in-west"));
        rig.settle();

        ScriptedConnection poll = rig.poll(token, Duration.ofSeconds(30));
        rig.settle();

        assertThat(poll.text())
                .contains("\"changes\":[{\"action\":\"DELETED\",\"app\":\"ORDERS\",\"id\":\"in-west\"}]");
    }

    private static String resumed(WatchRig at, WatchFilter filter, WatchToken token) {
        ScriptedConnection stream = at.stream(filter, token);
        at.settle();
        return stream.text();
    }

    @ParameterizedTest
    @CsvSource({"public=west, in-west, changes", "public=west, other, snapshot", "'', in-west, snapshot"})
    void another_node_sends_changes_only_if_it_has_had_the_list_of_the_token(String fallback, String id, String event) {
        WatchRig other = new WatchRig(1L << 30, fallback);
        other.settledStream();
        other.views.remote(west.name()).put(Instances.registered(Instances.up("ORDERS", id)));
        other.settle();
        other.register("CART", "later");

        assertThat(resumed(other, WatchFilter.ALL, rig.settledStream().token())).contains("event: " + event, "later");
    }

    @Test
    void a_token_of_an_earlier_release_gets_a_snapshot_if_its_applications_have_changed() {
        rig.register("CART", "unwanted");
        WatchFilter orders =
                new WatchFilter(Namespace.PUBLIC, new TreeSet<>(Set.of("ORDERS")), new TreeSet<>(), new TreeSet<>());
        long digest = rig.views.current(west.name()).digest();
        WatchToken token = WatchToken.ofContent(orders.text().hashCode(), rig.loop.millis() / 60_000, digest);
        assertThat(resumed(rig, orders, token)).contains("\"changes\":[]");

        rig.register("ORDERS", "in-east");

        assertThat(resumed(rig, orders, token)).contains("event: snapshot", "in-east");
    }

    @Test
    void a_watcher_that_missed_more_than_the_log_holds_gets_one_new_snapshot() {
        WatchRig small = new WatchRig(8 << 20, "public=west");
        WatchToken token = small.settledStream().token();
        for (int i = 0; i < 1_000; i++) {
            small.views.remote(west.name()).put(Instances.registered(Instances.up("ORDERS", "i" + i)));
        }

        assertThat(resumed(small, WatchFilter.ALL, token))
                .containsOnlyOnce("event: snapshot")
                .contains("i999");
    }

    @Test
    void the_log_drops_its_oldest_steps_at_its_limit() {
        WatchRig small = new WatchRig(8 << 20, "public=west");
        WatchToken token = small.settledStream().token();
        for (int i = 0; i < 500; i++) {
            small.views
                    .remote(west.name())
                    .put(Instances.registered(Instances.up("ORDERS", "a").withMetadata(Map.of("version", "v" + i))));
            small.settle();
        }

        assertThat(resumed(small, WatchFilter.ALL, token)).contains("event: snapshot");
    }
}
