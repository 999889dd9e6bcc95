package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The figures of one side while it was loaded.
 *
 * @param cpuMicros processor time of a write, at all members together
 * @param counted what the members counted, for each write
 */
record WriteWindow(double perSecond, Histogram latency, double cpuMicros, Map<String, Double> counted) {
    /** Each writer sends its next write when it has the answer to the last one. */
    static WriteWindow of(Contender side, int writers, Duration time) throws IOException {
        Group group = side.group();
        try (Load load = new Load(group.ports(), writers, side.protocol(), side.requests())) {
            Map<String, Long> countedBefore = group.counted();
            long cpu = Server.cpuMillis(group.nodes());
            Load.Result result = load.throughput(time);
            double each = 1.0 / result.requests();
            cpu = Server.cpuMillis(group.nodes()) - cpu;
            Map<String, Double> counted = new TreeMap<>();
            group.counted()
                    .forEach((name, value) -> counted.put(name, (value - countedBefore.getOrDefault(name, 0L)) * each));
            return new WriteWindow(result.perSecond(), result.latency(), cpu * 1_000 * each, counted);
        }
    }
}
