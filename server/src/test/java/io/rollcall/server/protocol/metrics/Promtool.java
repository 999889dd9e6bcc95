package io.rollcall.server.protocol.metrics;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prometheus' own checks, which Debian's package prometheus contains. */
final class Promtool {
    private Promtool() {}

    /** Returns the output of a check that reads a file, and skips the rest of the test on a machine without promtool. */
    static String check(Path input, String... arguments) {
        Needs.program("promtool", "apt-get install prometheus");
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec promtool \"$@\" < \"$0\"", input.toString()));
        command.addAll(List.of(arguments));
        return TestProcess.run(Eventually.PATIENCE, command);
    }
}
