package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CancelCommandTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    @Test
    void an_instance_whose_client_runs_is_said_to_come_back() {
        node.register(Instances.up("SHOP", "s-1").withLease(new LeaseTerms(100, 300)));

        CommandRun run = CommandRun.at(node, "cancel", "SHOP", "s-1");
        CommandRun again = CommandRun.at(node, "cancel", "SHOP", "s-1");

        assertThat(run.out())
                .startsWith("SHOP s-1 is removed.")
                .containsPattern(
                        "client sent a heartbeat [0-9]+ s ago, so it will come back within 100 s unless you stop it");
        assertThat(node.find("SHOP", "s-1")).isNull();
        assertThat(again.code()).isEqualTo(1);
        assertThat(again.err()).contains("SHOP s-1 has gone");
    }

    @Test
    void an_instance_that_no_longer_renews_stays_away() {
        node.register(Instances.up("SHOP", "s-1").withLease(new LeaseTerms(1, 60)));
        node.pass(Duration.ofSeconds(2));

        CommandRun run = CommandRun.at(node, "cancel", "SHOP", "s-1", "--json");

        assertThat(run.out()).contains("\"comesBack\" : false");
    }
}
