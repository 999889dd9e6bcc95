package io.rollcall.benchmarks.crashes;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** Measures how fast crash detection is in a large fleet, or what it costs. */
public final class CrashesCommand {
    private CrashesCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        CrashesSettings settings = Flags.readAfterMode(CrashesSettings.class, arguments, "kill", "cost");
        TimeLimit.set(Duration.ofMinutes(30));
        TableReport report = TableReport.begin("crashes", arguments);
        if (arguments[0].equals("kill")) {
            MassKill.run(settings, report);
        } else {
            DetectionCost.run(settings, report);
        }
        report.write(Files.createDirectories(settings.out()).resolve("crashes-" + arguments[0] + ".json"));
    }
}
