package io.rollcall.server.protocol.metrics;

import io.rollcall.testkit.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Prometheus' own checks, which Debian's package prometheus contains. */
final class Promtool {
    private Promtool() {}

    /** Returns the output of a check that reads a file, and skips the rest of the test on a machine without promtool. */
    static String check(Path input, String... arguments) {
        boolean isInstalled = Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "promtool")));
        if (!isInstalled) {
            // Maven prints only the number of skipped tests.
            String skipped =
                    "Skipped, because promtool is not installed (Debian: apt-get install prometheus): promtool "
                            + String.join(" ", arguments);
            System.out.println(skipped);
            Assumptions.abort(skipped);
        }
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec promtool \"$@\" < \"$0\"", input.toString()));
        command.addAll(List.of(arguments));
        return TestProcess.run(Duration.ofSeconds(30), command);
    }
}
