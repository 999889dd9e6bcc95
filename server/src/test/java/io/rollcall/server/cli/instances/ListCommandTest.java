package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListCommandTest {
    private static void register(LocalNode node, String app, String id, InstanceStatus status) {
        node.register(Instances.registered(Instances.up(app, id).withStatus(status)));
    }

    @Test
    void applications_are_listed_with_their_statuses_in_words() {
        try (LocalNode node = LocalNode.inRealTime()) {
            CommandRun empty = CommandRun.of("ls", "--at", node.url());
            register(node, "SHOP", "s-1", InstanceStatus.UP);
            register(node, "SHOP", "s-2", InstanceStatus.OUT_OF_SERVICE);
            register(node, "CART", "c-1", InstanceStatus.DOWN);

            CommandRun listed = CommandRun.of("ls", "--at", node.url());

            assertThat(empty.out().lines()).containsExactly("No instance is registered.");
            assertThat(listed.out().lines())
                    .containsExactly(
                            "APPLICATION  INSTANCES  STATUS",
                            "CART         1          1 down",
                            "SHOP         2          1 up, 1 out of service");
            assertThat(listed.code()).isZero();
        }
    }

    @Test
    void instances_are_listed_for_a_name_in_any_letter_case_with_spaces_and_quotes() {
        try (LocalNode node = LocalNode.inRealTime()) {
            register(node, "BOB'S \"SHOP\"", "s 1%2F", InstanceStatus.STARTING);

            CommandRun listed = CommandRun.of("ls", "bob's \"Shop\"", "--at", node.serviceUrl());

            assertThat(listed.out().lines().map(line -> line.replaceAll("[0-9]+s ago", "0s ago")))
                    .containsExactly(
                            "INSTANCE  STATUS    ADDRESS        RENEWED", "s 1%2F    starting  10.0.0.1:8080  0s ago");
        }
    }

    @Test
    void an_ipv6_address_has_brackets_before_its_port() {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(Instance.of("SIX", "one", "six", "2001:db8::2", new Port(8080, true))));

            assertThat(CommandRun.of("ls", "six", "--at", node.url()).out()).contains("  [2001:db8::2]:8080  ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ".", "..", "a/b"})
    void a_name_that_no_application_can_have_is_refused(String name) {
        CommandRun run = CommandRun.of("ls", name);

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).hasLineCount(1).contains("no instance can have this name: ");
    }

    @Test
    void json_is_one_document() throws IOException {
        try (LocalNode node = LocalNode.inRealTime()) {
            register(node, "SHOP", "s-1", InstanceStatus.UP);

            CommandRun all = CommandRun.of("ls", "--json", "--at", node.url());
            CommandRun one = CommandRun.of("ls", "SHOP", "--json", "--at", node.url());

            assertThat(new ObjectMapper().readTree(all.out()).path("instances").asInt())
                    .isEqualTo(1);
            assertThat(new ObjectMapper()
                            .readTree(one.out())
                            .at("/instances/0/id")
                            .asText())
                    .isEqualTo("s-1");
            assertThat(all.err() + one.err()).isEmpty();
        }
    }

    @Test
    void an_unknown_application_ends_with_1_and_the_name_that_was_meant() {
        try (LocalNode node = LocalNode.inRealTime()) {
            register(node, "ORDERS", "o-1", InstanceStatus.UP);

            CommandRun near = CommandRun.of("ls", "ODERS", "--at", node.url());
            CommandRun far = CommandRun.of("ls", "X\u202e", "--json", "--at", node.url());

            assertThat(near.code()).isEqualTo(1);
            assertThat(near.err().lines())
                    .containsExactly("rollcall: no instance of ODERS is registered; did you mean ORDERS?");
            assertThat(far.code()).isEqualTo(1);
            assertThat(far.out()).isEmpty();
            assertThat(far.err().lines())
                    .containsExactly("rollcall: no instance of X? is registered; rollcall ls lists what is");
        }
    }
}
