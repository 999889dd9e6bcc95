package io.rollcall.benchmarks.clients;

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
        TableReport report = TableReport.begin("clients", arguments);
        Files.createDirectories(settings.out());
        for (ClientsSettings.Part part : settings.only()) {
            switch (part) {
                case HEAP -> ClientHeap.run(settings, report);
                case CHANGE -> ChangeCost.run(settings, report);
                case FAILOVER -> NodeLoss.run(settings, report);
            }
            report.write(settings.out().resolve("clients.json"));
        }
    }
}
