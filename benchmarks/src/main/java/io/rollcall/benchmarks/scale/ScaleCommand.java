package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Hardware;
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
        String machine = Hardware.describe();
        System.out.println(machine);
        TableReport report = new TableReport("scale " + String.join(" ", arguments), machine);
        Files.createDirectories(settings.out());
        for (String part : settings.only()) {
            switch (part) {
                case "instances" -> ByInstances.run(settings, report);
                case "states" -> ByStates.run(settings, report);
                default -> throw new IllegalArgumentException("--only " + part + ": there are instances and states");
            }
            report.write(settings.out().resolve("scale.json"));
        }
    }
}
