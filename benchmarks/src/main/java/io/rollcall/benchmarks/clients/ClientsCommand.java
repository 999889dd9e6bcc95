package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.Hardware;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.benchmarks.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** Measures clients that follow some applications beside clients that follow all. */
public final class ClientsCommand {
    static final Duration LONGEST = Duration.ofMinutes(30);

    private ClientsCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        ClientsSettings settings = ClientsSettings.read(arguments);
        TimeLimit.set(LONGEST);
        String machine = Hardware.describe();
        System.out.println(machine);
        TableReport report = new TableReport("clients " + String.join(" ", arguments), machine);
        Files.createDirectories(settings.out());
        for (String part : settings.only()) {
            switch (part) {
                case "heap" -> ClientHeap.run(settings, report);
                case "change" -> ChangeCost.run(settings, report);
                default -> NodeLoss.run(settings, report);
            }
            report.write(settings.out().resolve("clients.json"));
        }
    }
}
