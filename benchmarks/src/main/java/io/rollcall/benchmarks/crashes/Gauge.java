package io.rollcall.benchmarks.crashes;

import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A metric of a node, summed over its further labels. */
enum Gauge {
    COVERED("registry_crash_detection_instances{state=\"covered\""),
    SKIPPED("registry_application_skipped_instances{");

    private final String prefix;

    Gauge(String prefix) {
        this.prefix = prefix;
    }

    long at(List<Server> nodes) {
        return nodes.stream().flatMapToLong(node -> node.samples(prefix)).sum();
    }

    void await(List<Server> nodes, int sum) throws IOException {
        Pace.await(this + " to be " + sum, Duration.ofMinutes(3), Duration.ofMillis(500), () -> at(nodes) == sum);
    }
}
