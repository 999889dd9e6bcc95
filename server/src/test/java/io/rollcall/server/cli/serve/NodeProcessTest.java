package io.rollcall.server.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.config.Config;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeProcessTest {
    @ParameterizedTest
    @CsvSource({"none, Every client needs credentials.", "all, Clients need no credentials (access.anonymous)."})
    void the_greeting_says_whether_clients_need_credentials(String anonymous, String sentence) {
        StringWriter out = new StringWriter();

        NodeProcess.greet(
                Config.of(Map.of("access.file", "access", "access.anonymous", anonymous)), 8761, new PrintWriter(out));

        assertThat(out.toString()).contains(sentence + " Only this machine can reach the node.");
    }
}
