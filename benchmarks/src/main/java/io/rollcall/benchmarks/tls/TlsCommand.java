package io.rollcall.benchmarks.tls;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.TableReport;
import java.io.IOException;
import java.nio.file.Files;

/** Measures what new TLS connections cost a server. */
public final class TlsCommand {
    private TlsCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        TlsSettings settings = Flags.readAfterMode(TlsSettings.class, arguments, "connections", "arrival", "move");
        TableReport report = TableReport.begin("tls", arguments);
        try (SecuredSetup setup = new SecuredSetup(settings)) {
            switch (arguments[0]) {
                case "connections" -> new NewConnections(setup).measure(report);
                case "arrival" -> new Arrival(setup).measure(report);
                default -> new Move(setup).measure(report);
            }
        }
        report.write(Files.createDirectories(settings.out()).resolve("tls-" + arguments[0] + ".json"));
    }
}
