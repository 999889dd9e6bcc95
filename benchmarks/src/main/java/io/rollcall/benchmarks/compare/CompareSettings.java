package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of a run.
 *
 * @param only groups of rows to measure
 * @param warmUp seconds under load before the measurement, for each server
 * @param seconds length of one round of one side
 * @param jvm JVM flags of each server, except where a row has its own
 */
public record CompareSettings(
        @Default("start,memory,node,cluster") List<Part> only,
        @Default("60") int warmUp,
        @Default("2") int seconds,
        @Default("5") int rounds,
        @Default("8") int connections,
        @Default("server/target/rollcall.jar") Path server,

        @Default("server/reference/current/target/spring-eureka.classpath")
        Path reference,

        @Default("benchmarks/results") Path out,
        @Default(value = "-Xmx1g", separator = " ") List<String> jvm) {
    enum Part {
        START,
        MEMORY,
        NODE,
        CLUSTER
    }

    /** @param quick whether the run skips rows that take minutes */
    static CompareSettings read(List<String> arguments, boolean quick) {
        CompareSettings settings = Flags.read(
                CompareSettings.class, arguments, quick ? Map.of("--warm-up", "5", "--seconds", "1") : Map.of());

        if (settings.rounds < 1 || settings.seconds < 1 || settings.warmUp < 0) {
            throw new IllegalArgumentException("--rounds and --seconds are at least 1, --warm-up at least 0");
        }
        return settings;
    }

    Duration window() {
        return Duration.ofSeconds(seconds);
    }
}
