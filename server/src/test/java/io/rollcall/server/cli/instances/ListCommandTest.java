package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.why.RestartedNodes;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListCommandTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    private void register(String app, String id, InstanceStatus status) {
        node.register(Instances.up(app, id).withStatus(status));
    }

    @Test
    void applications_are_listed_with_their_statuses_in_words() {
        CommandRun empty = CommandRun.at(node, "ls");
        register("SHOP", "s-1", InstanceStatus.UP);
        register("SHOP", "s-2", InstanceStatus.OUT_OF_SERVICE);
        register("CART", "c-1", InstanceStatus.DOWN);

        CommandRun listed = CommandRun.at(node, "ls");

        assertThat(empty.out().lines()).containsExactly("No instance is registered.");
        assertThat(listed.out().lines())
                .containsExactly(
                        "APPLICATION  INSTANCES  STATUS",
                        "CART         1          1 down",
                        "SHOP         2          1 up, 1 out of service");
        assertThat(listed.code()).isZero();
    }

    @Test
    void instances_are_listed_for_a_name_in_any_letter_case_with_spaces_and_quotes() {
        register("BOB'S \"SHOP\"", "s 1%2F", InstanceStatus.STARTING);

        CommandRun listed = CommandRun.of("ls", "bob's \"Shop\"", "--at", node.serviceUrl());

        assertThat(listed.out().lines())
                .containsExactly(
                        "INSTANCE  STATUS    ADDRESS        RENEWED", "s 1%2F    starting  10.0.0.1:8080  0 s ago");
    }

    @Test
    void an_ipv6_address_has_brackets_before_its_port() {
        node.register(Instance.of("SIX", "one", "six", "2001:db8::2", new Port(8080, true)));

        assertThat(CommandRun.at(node, "ls", "six").out()).contains("  [2001:db8::2]:8080  ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ".", "..", "a/b"})
    void a_name_that_no_application_can_have_is_refused(String name) {
        CommandRun.at(node, "ls", name).expectFailure(2, "no instance can have this name: ");
    }

    @Test
    void an_unavailable_application_without_instances_is_shown_and_scripts_keep_their_table() {
        node.register("CART", "c-1");
        node.persist(Instances.up("SHOP", "s-1"));
        node.pass(Duration.ofMinutes(2));

        CommandRun person = CommandRun.atTerminal(node, question -> "", "ls");
        CommandRun script = CommandRun.at(node, "ls").expect(0);
        JsonNode json = CommandRun.at(node, "ls", "--json").json();

        assertThat(person.out())
                .containsPattern("CART +0 +no instance is left.* unavailable")
                .containsPattern("SHOP +1 +1 up +healthy")
                .isEqualTo(CommandRun.at(node, "ls", "--verdicts").out());
        assertThat(script.out().lines())
                .containsExactly("APPLICATION  INSTANCES  STATUS", "SHOP         1          1 up");
        assertThat(script.err()).startsWith("rollcall: CART is unavailable: ").hasLineCount(1);
        assertThat(json.path("applications")).hasSize(1);
        assertThat(json.at("/verdicts/0/verdict").asText()).isEqualTo("UNAVAILABLE");
        CommandRun.at(node, "ls", "cart").expectFailure(1, "CART is unavailable", "rollcall why CART");
        assertThat(CommandRun.at(node, "ls", "shop", "--verdicts").out()).contains("SHOP is healthy: 1 of 1 up.");
    }

    @Test
    void json_is_one_document() {
        register("SHOP", "s-1", InstanceStatus.UP);

        CommandRun all = CommandRun.at(node, "ls", "--json");
        CommandRun one = CommandRun.at(node, "ls", "SHOP", "--json");

        assertThat(all.json().path("instances").asInt()).isEqualTo(1);
        assertThat(one.json().at("/instances/0/id").asText()).isEqualTo("s-1");
        assertThat(all.err() + one.err()).isEmpty();
    }

    @Test
    void an_unknown_application_ends_with_1_and_the_name_that_was_meant() {
        register("ORDERS", "o-1", InstanceStatus.UP);

        CommandRun near = CommandRun.at(node, "ls", "ODERS");
        CommandRun far = CommandRun.at(node, "ls", "X\u202e", "--json");

        assertThat(near.code()).isEqualTo(1);
        assertThat(near.err().lines())
                .containsExactly("rollcall: no instance of ODERS is registered; did you mean ORDERS?");
        assertThat(far.code()).isEqualTo(1);
        assertThat(far.out()).isEmpty();
        assertThat(far.err().lines())
                .containsExactly("rollcall: no instance of X? is registered; rollcall ls lists the applications");
    }

    @Test
    void weights_other_than_1_are_listed() {
        node.register(Instances.up("SHOP", "s-1").withMetadata(Map.of("weight", "10")));
        node.register(Instances.up("SHOP", "s-2").withMetadata(Map.of("nacos.weight", "0.5")));
        CommandRun registered = CommandRun.at(node, "ls", "shop");
        CommandRun.at(node, "set", "shop", "s-2", "--weight", "2").expect(0);
        CommandRun set = CommandRun.at(node, "ls", "shop");
        CommandRun.at(node, "set", "shop", "s-2", "--weight", "10").expect(0);

        assertThat(registered.out().lines())
                .startsWith(
                        "INSTANCE  STATUS  ADDRESS        WEIGHT  RENEWED",
                        "s-1       up      10.0.0.1:8080  10      0 s ago",
                        "s-2       up      10.0.0.1:8080  0.5     0 s ago");
        assertThat(registered.out()).contains("so does the starter");
        assertThat(set.out().lines())
                .endsWith("s-2       up      10.0.0.1:8080  2       0 s ago", "Netflix clients ignore these weights.");
        assertThat(CommandRun.at(node, "ls", "shop").out()).contains("WEIGHT").doesNotContain("Netflix");
    }

    @Test
    void versions_are_listed_if_they_differ() {
        node.register(Instances.up("SHOP", "s-1").withMetadata(Map.of("version", "2.1")));
        assertThat(CommandRun.at(node, "ls", "shop").out()).doesNotContain("VERSION");

        node.register(Instances.up("SHOP", "s-2"));
        assertThat(CommandRun.at(node, "ls", "shop").out()).contains("VERSION", "8080  2.1 ", "8080  - ");
    }

    @Test
    void an_empty_selection_says_which_names_are_metadata_keys() {
        register("SHOP", "s-1", InstanceStatus.UP);

        CommandRun.at(node, "ls", "shop", "--where", "status=up").expectFailure(1, "looks for status in the metadata");
    }

    @ParameterizedTest
    @CsvSource({"UP, remembered (no heartbeat yet)", "DOWN, down"})
    void a_remembered_instance_counts_once(InstanceStatus status, String group, @TempDir Path folder) {
        try (LocalNode restarted =
                RestartedNodes.remembering(Instances.up("SHOP", "old").withStatus(status), folder)) {
            restarted.register("SHOP", "new");

            assertThat(CommandRun.at(restarted, "ls").out().strip()).endsWith("2          1 up, 1 " + group);
        }
    }

    @Test
    void a_drained_last_instance_is_listed_beside_joined_ones() {
        try (LocalNode joined = new LocalNode("fallback=public=+old")) {
            joined.register(Instance.of("OLD/SHOP", "other", "other", "10.0.0.2", new Port(80, true)));
            joined.override(joined.register("SHOP", "own"), InstanceStatus.OUT_OF_SERVICE);

            assertThat(CommandRun.at(joined, "ls", "shop").out())
                    .containsPattern("other +up .* old")
                    .containsPattern("own +out of service .* public");
        }
    }
}
