package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
    void a_watcher_that_missed_a_change_of_the_remote_gets_a_snapshot() {
        WatchToken token = rig.settledStream().token();
        west.remove(new InstanceKey("ORDERS", "in-west"));
        rig.settle();

        ScriptedConnection poll = rig.poll(token, Duration.ofSeconds(30));
        rig.settle();

        assertThat(poll.text()).contains("\"snapshot\":true,\"instances\":[]");
    }
}
