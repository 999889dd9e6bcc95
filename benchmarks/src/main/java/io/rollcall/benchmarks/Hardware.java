package io.rollcall.benchmarks;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Describes the machine on which figures were measured. Figures without it cannot be compared. */
public final class Hardware {
    private Hardware() {}

    public static String describe() {
        return String.format(
                Locale.ROOT,
                "machine: %d processors (%s), %s, JDK %s, this JVM's flags %s, load average %.2f",
                Runtime.getRuntime().availableProcessors(),
                processor(),
                System.getProperty("os.name"),
                Runtime.version(),
                ManagementFactory.getRuntimeMXBean().getInputArguments(),
                Figures.loadAverage());
    }

    private static String processor() {
        try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).trim())
                    .findFirst()
                    .orElse("unknown");
        } catch (IOException unknown) {
            return "unknown";
        }
    }
}
