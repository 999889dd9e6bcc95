package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.JsonText;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GetCommandTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    @Test
    void an_instance_is_shown_without_control_characters() {
        node.register(Instances.up("SHOP", "Bob's \"1\"").withMetadata(Map.of("note", "\u001b[2Ja\nb")));

        CommandRun shown = CommandRun.at(node, "get", "shop", "Bob's \"1\"");

        assertThat(shown.out().lines())
                .containsExactly(
                        "SHOP Bob's \"1\"",
                        "  status      up",
                        "  address     Bob's \"1\".example, 10.0.0.1, port 8080",
                        "  registered  0 s ago",
                        "  lease       last heartbeat 0 s ago, expires in 90 s",
                        "  metadata    note=?[2Ja?b");
        assertThat(shown.code()).isZero();
    }

    @Test
    void an_override_and_the_registered_status_are_both_shown() {
        node.register(Instances.up("SHOP", "s-1"));
        node.send("PUT", "/api/v1/instances/SHOP/s-1/override?status=OUT_OF_SERVICE", "")
                .expect(204);

        CommandRun shown = CommandRun.at(node, "get", "SHOP", "s-1");
        CommandRun json = CommandRun.at(node, "get", "SHOP", "s-1", "--json");

        assertThat(shown.out())
                .contains("  status      out of service: an operator set out of service, the instance says up");
        assertThat(json.json().path("stated").asText()).isEqualTo("UP");
    }

    @Test
    void json_escapes_the_controls_that_its_syntax_permits() {
        String sent = "\u009b31m\u007f\u202e";
        node.register(Instances.up("SHOP", "s-1").withMoreMetadata(Map.of("a", sent)));

        String printed = CommandRun.at(node, "get", "SHOP", "s-1", "--json").out();

        assertThat(printed).contains("\"\\u009b31m\\u007f\\u202e\"");
        assertThat(JsonText.read(printed).findValue("a").asText()).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SHOP|s-11|1|SHOP has no instance s-11; did you mean s-1?",
                "SHOP|other|1|SHOP has no instance other; rollcall ls SHOP lists those that it has",
                "SHOPP|s-1|1|no instance of SHOPP is registered; did you mean SHOP?",
                "SHOP|..|2|no instance can have this name: instanceId '..' is a step in a path, not a name",
                "SHOP|' '|2|no instance can have this name: Missing instanceId"
            })
    void an_unknown_or_impossible_name_is_explained(String app, String id, int code, String message) {
        node.register(Instances.up("SHOP", "s-1"));

        CommandRun run = CommandRun.at(node, "get", app, id).expect(code);

        assertThat(run.err().lines()).containsExactly("rollcall: " + message);
    }
}
