package io.rollcall.server.platform.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node whose output goes into a pipe that is not read. */
@Tag("system")
class BlockedLogIT {
    private final int port = Ports.free(1).get(0);
    private final Process node;

    BlockedLogIT(@TempDir Path folder) throws IOException {
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.addAll(RollcallJar.CURRENT.program());
        command.addAll(List.of("--port=" + port, "--log.requests=true"));
        node = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    @BeforeEach
    void fillThePipeAndTheQueue() {
        Eventually.until("the node is ready", () -> !get("health/ready").isEmpty());
        for (int i = 0; i < 400; i++) {
            assertThat(get("health/live?" + "x".repeat(4_000))).isNotEmpty();
        }
    }

    @AfterEach
    void kill() {
        node.destroyForcibly();
    }

    /** Returns the body of the answer, or an empty text if the request fails. */
    private String get(String path) {
        try {
            URLConnection connection =
                    URI.create("http://127.0.0.1:" + port + "/" + path).toURL().openConnection();
            connection.setReadTimeout((int) Eventually.PATIENCE.toMillis());
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), UTF_8);
            }
        } catch (IOException failed) {
            return "";
        }
    }

    @Test
    void the_node_answers_reports_its_log_and_can_be_stopped() throws InterruptedException {
        Eventually.until("the log is blocked", () -> get("api/v1/cluster").contains("\"blocked\":true"));
        assertThat(get("metrics"))
                .contains("\nregistry_log_blocked 1")
                .containsPattern("\nregistry_log_dropped_lines_total [1-9]");

        // Process.destroy would also close the pipe.
        node.toHandle().destroy();

        assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(node.exitValue()).isZero();
    }

    @Test
    void a_reader_that_returns_at_the_exit_gets_the_last_lines_and_the_number_of_dropped_ones() throws IOException {
        get("health/live?last");
        node.toHandle().destroy();

        assertThat(new String(node.getInputStream().readAllBytes(), UTF_8))
                .contains("/health/live?last", "lines were dropped");
    }
}
