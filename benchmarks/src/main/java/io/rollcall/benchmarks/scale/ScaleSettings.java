package io.rollcall.benchmarks.scale;

import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a run. The benchmark {@code states} compares {@code fleet} instances with ten times as many. It
 * measures the idle CPU time for {@code rest} seconds.
 */
public record ScaleSettings(
        @Default("instances,states") List<String> only,
        @Default("1000,10000,100000,1000000") List<Integer> instances,
        @Default(ByStates.ALL) List<String> states,
        @Default("10000") int fleet,
        @Default("60") int rest,
        @Default("5") int rounds,
        @Default("2") int seconds,
        @Default("server/target/rollcall.jar") Path server,
        @Default("benchmarks/results") Path out) {
    Duration window() {
        return Duration.ofSeconds(seconds);
    }
}
