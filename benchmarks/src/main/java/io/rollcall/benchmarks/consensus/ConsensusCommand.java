package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Figures;
import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.TimeLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Runs one measurement of persistent entries, with a time limit. */
public final class ConsensusCommand {
    private static final Duration LONGEST = Duration.ofMinutes(45);

    private ConsensusCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        ConsensusSettings settings =
                Flags.readAfterMode(ConsensusSettings.class, arguments, "writes", "failover", "restart");
        TimeLimit.set(LONGEST);
        TableReport report = TableReport.begin("consensus", arguments);
        Figures.say("consensus %s; nodes: java %s", String.join(" ", arguments), String.join(" ", settings.flags()));
        switch (arguments[0]) {
            case "writes" -> Writes.run(settings, report);
            case "failover" -> LeaderLoss.run(settings, report);
            default -> Restart.run(settings, report);
        }
        if (!settings.json().isEmpty()) {
            report.write(Path.of(settings.json()));
        }
    }
}
