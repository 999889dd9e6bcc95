package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CancelCommandTest {
    @Test
    void an_instance_whose_client_runs_is_said_to_come_back() {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(Instances.up("SHOP", "s-1").withLease(new LeaseTerms(100, 300))));

            CommandRun run = CommandRun.of("cancel", "SHOP", "s-1", "--at", node.url());
            CommandRun again = CommandRun.of("cancel", "SHOP", "s-1", "--at", node.url());

            assertThat(run.out())
                    .startsWith("SHOP s-1 is removed.")
                    .containsPattern("client renewed [0-9]+s ago, so it will come back within 100s unless you stop it");
            assertThat(node.find("SHOP", "s-1")).isNull();
            assertThat(again.code()).isEqualTo(1);
            assertThat(again.err()).contains("no instance of SHOP is registered");
        }
    }

    @Test
    @Tag("system")
    void an_instance_that_no_longer_renews_stays_away() {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(Instances.up("SHOP", "s-1").withLease(new LeaseTerms(1, 60))));
            Eventually.until(() -> CommandRun.of("get", "SHOP", "s-1", "--at", node.url())
                    .out()
                    .matches("(?s).*renewed ([2-9]|[0-9]{2,})s ago.*"));

            CommandRun run = CommandRun.of("cancel", "SHOP", "s-1", "--json", "--at", node.url());

            assertThat(run.out()).contains("\"comesBack\" : false");
        }
    }
}
