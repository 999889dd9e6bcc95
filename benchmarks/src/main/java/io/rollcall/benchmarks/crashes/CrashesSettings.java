package io.rollcall.benchmarks.crashes;

import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings of a run.
 *
 * @param killed instances that {@code kill} kills, in a fleet of four times that size
 * @param instances size of the fleet of {@code cost}
 */
public record CrashesSettings(
        @Default("server/target/rollcall.jar") Path server,
        @Default("before.jar") Path before,
        @Default("5000") int killed,
        @Default("10000") int instances,
        @Default("2") int seconds,
        @Default("5") int rounds,
        @Default(value = "-Xmx1g", separator = " ") List<String> jvm,
        @Default("benchmarks/results") Path out) {}
