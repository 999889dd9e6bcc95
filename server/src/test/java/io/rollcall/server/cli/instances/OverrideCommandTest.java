package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverrideCommandTest {
    private static final String ID = "Bob's \"1\" %2F";

    private static InstanceStatus status(LocalNode node) {
        var instance = node.find("SHOP", ID);
        return instance == null ? InstanceStatus.UNKNOWN : instance.status();
    }

    @ParameterizedTest
    @ValueSource(strings = {"out-of-service", "OUT_OF_SERVICE", " Out of service"})
    void a_status_is_set_in_any_spelling_and_removed_at_once(String typed) {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(Instances.up("SHOP", ID)));

            CommandRun set = CommandRun.of("override", "shop", ID, typed, "--at", node.url());
            InstanceStatus between = status(node);
            CommandRun removed = CommandRun.of("override", "shop", ID, "none", "--at", node.url());

            assertThat(set.out().strip())
                    .isEqualTo("SHOP " + ID + " is out of service now. To undo this, set the status none.");
            assertThat(between).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
            assertThat(removed.out().strip()).isEqualTo("SHOP " + ID + " is up, as it says itself.");
            assertThat(status(node)).isEqualTo(InstanceStatus.UP);
        }
    }

    @Test
    void an_instance_that_was_down_under_the_override_must_register_again() {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(Instances.up("SHOP", ID).withStatus(InstanceStatus.DOWN)));
            CommandRun.of("override", "shop", ID, "out-of-service", "--at", node.url());

            CommandRun removed = CommandRun.of("override", "shop", ID, "none", "--at", node.url());

            assertThat(removed.out().strip()).isEqualTo("SHOP " + ID + " is unknown until its next renewal.");
            assertThat(status(node)).isEqualTo(InstanceStatus.UNKNOWN);
        }
    }

    @Test
    void another_status_or_an_unknown_instance_changes_nothing() {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(Instances.up("SHOP", ID)));

            CommandRun wrong = CommandRun.of("override", "SHOP", ID, "offline", "--at", node.url());
            CommandRun unknown = CommandRun.of("override", "SHOP", "other", "down", "--at", node.url());

            assertThat(wrong.code()).isEqualTo(2);
            assertThat(wrong.err()).hasLineCount(1).contains("'offline'", "out-of-service");
            assertThat(unknown.code()).isEqualTo(1);
            assertThat(unknown.err()).contains("SHOP has no instance other");
            assertThat(status(node)).isEqualTo(InstanceStatus.UP);
        }
    }
}
