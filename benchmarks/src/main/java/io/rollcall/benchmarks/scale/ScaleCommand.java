package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Repeats measurements while the number of instances grows tenfold. */
public final class ScaleCommand {
    private static final Duration LONGEST = Duration.ofMinutes(60);

    private ScaleCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        ScaleSettings settings = Flags.read(ScaleSettings.class, List.of(arguments), Map.of());
        TimeLimit.set(LONGEST);
        TableReport report = TableReport.begin("scale", arguments);
        Files.createDirectories(settings.out());
        for (ScaleSettings.Part part : settings.only()) {
            switch (part) {
                case INSTANCES -> ByInstances.run(settings, report);
                case STATES -> ByStates.run(settings, report);
            }
            report.write(settings.out().resolve("scale.json"));
        }
    }
}
