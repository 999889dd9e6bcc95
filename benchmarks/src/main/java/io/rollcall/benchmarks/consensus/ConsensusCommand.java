package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Machine;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.TimeLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs one measurement of persistent entries, with a time limit. */
public final class ConsensusCommand {
    private static final Duration LONGEST = Duration.ofMinutes(45);

    private ConsensusCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        String what = arguments.length == 0 ? "" : arguments[0];
        if (!List.of("writes", "failover", "restart").contains(what)) {
            throw new IllegalArgumentException("consensus needs one of: writes, failover or restart");
        }
        ConsensusSettings settings =
                Flags.read(ConsensusSettings.class, List.of(arguments).subList(1, arguments.length), Map.of());
        TimeLimit.set(LONGEST);
        String machine = Machine.describe();
        String command = "consensus " + String.join(" ", arguments);
        System.out.println(machine);
        System.out.println(command + "; nodes: java " + String.join(" ", settings.flags()));
        TableReport report = new TableReport(command, machine);
        switch (what) {
            case "writes" -> Writes.run(settings, report);
            case "failover" -> Failover.run(settings, report);
            default -> Restart.run(settings, report);
        }
        if (!settings.json().isEmpty()) {
            report.write(Path.of(settings.json()));
        }
    }
}
