package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health check of the container image finds the port of the node wherever it was set. */
class HealthcheckTest {
    @AutoClose
    private static final LocalNode NODE = new LocalNode();

    private static final String CLOSED = String.valueOf(Ports.refusing());

    @TempDir
    Path folder = Path.of(".");

    private int check(String config, Map<String, String> environment) throws Exception {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), config);
        ProcessBuilder script = new ProcessBuilder(
                "bash", Path.of("deploy", "container", "healthcheck").toString());
        script.environment().put("ROLLCALL_CONFIG", file.toString());
        // Bash reads this file first. It lengthens the 5 s that the script waits for the answer.
        String patientRead = "read() { builtin read \"${@/#5/" + Eventually.PATIENCE.toSeconds() + "}\"; }";
        script.environment()
                .put(
                        "BASH_ENV",
                        Files.writeString(folder.resolve("read"), patientRead).toString());
        script.environment().putAll(environment);
        return TestProcess.start(script.redirectErrorStream(true), line -> {}).awaitEnd(Eventually.PATIENCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"port: %s", "name: a\r\nport:   %s\r\n", "\ufeff\"port\": '%s' # https", "port = %s"})
    void in_the_configuration_file(String line) throws Exception {
        assertThat(check(String.format(line, NODE.port()), Map.of("SERVER_PORT", CLOSED)))
                .isZero();
    }

    @Test
    void in_the_variables() throws Exception {
        String port = String.valueOf(NODE.port());

        assertThat(check("port: " + CLOSED, Map.of("ROLLCALL_PORT", port))).isZero();
        assertThat(check("#port: " + CLOSED, Map.of("SERVER_PORT", port))).isZero();
        assertThat(check("", Map.of("server.port", port))).isZero();
    }

    @Test
    void the_nested_port_of_another_protocol_is_ignored() throws Exception {
        String port = String.valueOf(NODE.port());
        String nacos = "nacos:\n  port: " + CLOSED + "\n";

        assertThat(check(nacos, Map.of("SERVER_PORT", port))).isZero();
        assertThat(check(nacos + "port: " + port, Map.of())).isZero();
        assertThat(check((nacos + "port: " + port).indent(2), Map.of())).isZero();
    }

    @Test
    void a_value_may_name_a_variable() throws Exception {
        String port = String.valueOf(NODE.port());

        assertThat(check("port: ${PORT:" + CLOSED + "}", Map.of("PORT", port))).isZero();
        assertThat(check("port: ${UNSET_PORT:-" + port + "}", Map.of())).isZero();
    }

    @Test
    void a_variable_may_have_quotes_and_a_comment() throws Exception {
        assertThat(check("", Map.of("ROLLCALL_PORT", "\"" + NODE.port() + "\" # ours")))
                .isZero();
    }

    @Test
    void a_node_that_does_not_answer_fails_the_check() throws Exception {
        assertThat(check("port: " + CLOSED, Map.of())).isNotZero();
    }
}
