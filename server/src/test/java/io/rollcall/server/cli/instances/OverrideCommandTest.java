package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OverrideCommandTest {
    private static final String ID = "Bob's \"1\" %2F";

    @AutoClose
    private final LocalNode node = new LocalNode();

    private InstanceStatus status() {
        return node.stored(new InstanceKey("SHOP", ID)).status();
    }

    @ParameterizedTest
    @ValueSource(strings = {"out-of-service", "OUT_OF_SERVICE", " Out of service"})
    void a_status_is_set_in_any_spelling_and_removed_at_once(String typed) {
        node.register(Instances.up("SHOP", ID));

        CommandRun set = CommandRun.at(node, "override", "shop", ID, typed);
        InstanceStatus between = status();
        CommandRun removed = CommandRun.at(node, "override", "shop", ID, "none");

        assertThat(set.out().strip())
                .isEqualTo("SHOP " + ID
                        + " is out of service now. To undo this: rollcall override SHOP 'Bob'\\''s \"1\" %2F' none");
        assertThat(between).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(removed.out().strip()).isEqualTo("SHOP " + ID + " is up, which is the status that it reports.");
        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void an_instance_that_was_drained_while_it_was_down_stays_down() {
        node.register(Instances.up("SHOP", ID).withStatus(InstanceStatus.DOWN));
        CommandRun.at(node, "override", "shop", ID, "out-of-service");

        CommandRun removed = CommandRun.at(node, "override", "shop", ID, "none");

        assertThat(removed.out().strip()).isEqualTo("SHOP " + ID + " is down, which is the status that it reports.");
    }

    @Test
    void an_instance_that_was_down_under_the_override_of_eureka_must_register_again() {
        InstanceKey down = node.register(Instances.up("SHOP", ID).withStatus(InstanceStatus.DOWN));
        node.override(down, InstanceStatus.OUT_OF_SERVICE);

        CommandRun removed = CommandRun.at(node, "override", "shop", ID, "none");

        assertThat(removed.out().strip()).isEqualTo("SHOP " + ID + " is unknown until its next heartbeat.");
        assertThat(status()).isEqualTo(InstanceStatus.UNKNOWN);
    }

    @Test
    void another_status_or_an_unknown_instance_changes_nothing() {
        node.register(Instances.up("SHOP", ID));

        CommandRun.at(node, "override", "SHOP", ID, "offline").expectFailure(2, "'offline'", "out-of-service");
        CommandRun.at(node, "override", "SHOP", "other", "down").expectFailure(1, "SHOP has no instance other");

        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }
}
