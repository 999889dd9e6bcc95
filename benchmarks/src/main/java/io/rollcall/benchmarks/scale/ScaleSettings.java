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
        @Default("instances,states") List<Part> only,
        @Default("1000,10000,100000,1000000") List<Integer> instances,

        @Default("normal,held,remembered,failed-over,joined")
        List<FleetNode.State> states,

        @Default("10000") int fleet,
        @Default("60") int rest,
        @Default("5") int rounds,
        @Default("2") int seconds,
        @Default("server/target/rollcall.jar") Path server,
        @Default("benchmarks/results") Path out) {
    enum Part {
        INSTANCES,
        STATES
    }

    Duration window() {
        return Duration.ofSeconds(seconds);
    }
}
