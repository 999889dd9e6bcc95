package io.rollcall.benchmarks.tls;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Hardware;
import io.rollcall.benchmarks.TableReport;
import java.io.IOException;
import java.nio.file.Files;

/** Measures what new TLS connections cost a server. */
public final class TlsCommand {
    private TlsCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        TlsSettings settings = Flags.readAfterMode(TlsSettings.class, arguments, "connections", "arrival", "move");
        String machine = Hardware.describe();
        System.out.println(machine);
        TableReport report = new TableReport("tls " + String.join(" ", arguments), machine);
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
