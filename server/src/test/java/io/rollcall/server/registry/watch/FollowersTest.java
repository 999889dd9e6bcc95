package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watchers that follow some names. */
class FollowersTest {
    private final WatchRig rig = new WatchRig(Runtime.getRuntime().maxMemory(), "dev=public");

    private ScriptedConnection follow(
            Namespace namespace, boolean allNames, @Nullable WatchToken since, String... names) {
        ScriptedConnection stream = rig.stream(
                WatchFilter.following(namespace, new Interest(new TreeSet<>(List.of(names)), allNames)), since);
        rig.settle();
        return stream;
    }

    private ScriptedConnection orders(@Nullable WatchToken since) {
        return follow(Namespace.PUBLIC, false, since, "orders");
    }

    private void registerCanary(Vips vips) {
        rig.replica.register(Instances.registered(Instances.up("CANARY", "c1").withVips(vips)), RequestOrigin.CLIENT);
    }

    /** Returns the text that a change causes. */
    private String after(ScriptedConnection stream, Runnable change) {
        stream.written.clear();
        change.run();
        rig.settle();
        return stream.text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"public", "dev"})
    void a_follower_gets_own_and_borrowed_instances_by_name_or_virtual_address(String namespace) {
        rig.register("ORDERS", "o1");
        rig.register("DB", "d1");
        rig.register("CANARY", "c2");
        registerCanary(new Vips("other,Orders", null));

        ScriptedConnection stream = follow(new Namespace(namespace), false, null, "orders");

        assertThat(stream.text()).contains("{\"size\":4}", "[{\"id\":\"c1\"},{\"id\":\"o1\"}]");
        assertThat(after(stream, () -> rig.register("DB", "d2"))).isEmpty();
        assertThat(after(stream, () -> registerCanary(Vips.NONE))).contains("{\"size\":5}", "\"DELETED\"", "\"c1\"");
        assertThat(after(stream, () -> registerCanary(new Vips(null, "orders"))))
                .contains("\"ADDED\"", "\"c1\"");
    }

    @Test
    void a_follower_resumes_without_a_snapshot_only_if_its_instances_are_the_same() {
        rig.register("ORDERS", "o1");
        WatchToken token = orders(null).token();

        rig.register("DB", "d1");
        assertThat(orders(token).text()).contains("{\"changes\":[]}");

        registerCanary(new Vips("orders", null));
        assertThat(orders(token).text()).contains("event: snapshot", "\"c1\"", "\"o1\"");
    }

    @Test
    void a_follower_from_a_node_that_was_ahead_waits_for_its_writes() {
        WatchToken now = orders(null).token();
        ScriptedConnection stream = orders(new WatchToken(now.filter(), now.minute(), now.position(), 5, 5, 77, 0));

        assertThat(stream.text()).doesNotContain("event:");
        rig.pass(Duration.ofSeconds(2));
        assertThat(stream.text()).contains("event: snapshot");
    }

    @Test
    void a_new_follower_never_gets_the_older_snapshot_of_another_one() {
        rig.register("ORDERS", "o1");
        orders(null);
        rig.replica.cancel(new InstanceKey("ORDERS", "o1"), RequestOrigin.CLIENT);

        assertThat(orders(null).text()).contains("event: snapshot").doesNotContain("\"o1\"");
    }

    @Test
    void a_slow_follower_gets_only_the_missed_instances_and_all_names() {
        rig.register("ORDERS", "o1");
        ScriptedConnection stream = follow(Namespace.PUBLIC, true, null, "orders");
        stream.accept(0);
        rig.register("ORDERS", "o2");
        rig.register("DB", "d1");
        rig.settle();

        assertThat(after(stream, () -> stream.accept(100)))
                .contains("\"o2\"", "[\"DB\",\"ORDERS\"]")
                .doesNotContain("\"o1\"");
    }

    @Test
    void the_names_change_with_the_first_and_the_last_instance_that_is_up() {
        rig.register("DB", "d1");
        ScriptedConnection stream = follow(Namespace.PUBLIC, true, null);

        assertThat(stream.text()).contains("\"applications\":[\"DB\"]", "\"instances\":[]");
        assertThat(after(stream, () -> rig.register("MAIL", "m1"))).contains("\"appeared\":[\"MAIL\"]");
        assertThat(after(stream, () -> rig.register("MAIL", "m2"))).isEmpty();
        assertThat(after(
                        stream,
                        () -> rig.replica.setOverride(
                                new InstanceKey("DB", "d1"), InstanceStatus.DOWN, RequestOrigin.CLIENT)))
                .contains("\"vanished\":[\"DB\"]");
    }

    @Test
    void a_follower_without_changes_learns_the_size_with_its_next_token() {
        ScriptedConnection stream = orders(null);
        rig.register("DB", "d1");

        assertThat(after(stream, () -> rig.pass(Duration.ofSeconds(31)))).contains("{\"size\":1}");
    }
}
