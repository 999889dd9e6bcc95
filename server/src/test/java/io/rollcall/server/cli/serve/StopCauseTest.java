package io.rollcall.server.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.Main;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class StopCauseTest {
    @ParameterizedTest
    @CsvSource({"HUP,WARN", "TERM,INFO"})
    void a_node_logs_the_signal_that_stops_it(String signal, String level, @TempDir Path folder) throws IOException {
        // Under nohup, the node would inherit that SIGHUP is ignored.
        List<String> launcher = ignoresHangUp() ? List.of("env", "--default-signal=HUP") : List.of();
        List<String> serve =
                List.of("-cp", System.getProperty("java.class.path"), Main.class.getName(), "serve", "--port", "0");
        try (TestProcess node = TestProcess.java(folder, launcher, serve)) {
            node.awaitLine(Pattern.compile("Data directory:.*"), Eventually.PATIENCE);

            node.signal(signal);

            assertThat(node.awaitEnd(Eventually.PATIENCE)).isZero();
            assertThat(node.output()).containsPattern(level + " .* this node stops, because it got SIG" + signal);
        }
    }

    /** The lowest bit of Linux's mask of ignored signals stands for SIGHUP. */
    private static boolean ignoresHangUp() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status)
                && Files.readAllLines(status).stream().anyMatch(line -> line.matches("SigIgn:.*[13579bdf]"));
    }
}
