package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Hardware;
import java.io.IOException;

/** Compares the cost of one kind of request between builds, logins, or numbers of maintenance rules. */
public final class LoadCommand {
    private LoadCommand() {}

    public static void run(String[] arguments) throws IOException, InterruptedException {
        LoadSettings settings =
                Flags.readAfterMode(LoadSettings.class, arguments, "builds", "credentials", "maintenance");
        System.out.println(Hardware.describe());
        try (Comparison comparison = new Comparison(settings)) {
            switch (arguments[0]) {
                case "builds" -> comparison.ofBuilds();
                case "maintenance" -> comparison.ofMaintenance();
                default -> comparison.ofCredentials();
            }
        }
    }
}
