package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.Flags;
import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Fleet;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The settings of a run.
 *
 * @param instances sizes of the registry for the part {@code heap}
 * @param applications size of the registry for the other parts
 * @param warmUp seconds of changes before the measurement, for each node
 * @param seconds length of one round of changes
 */
public record ClientsSettings(
        @Default("heap,change,failover") List<Part> only,
        @Default("1000,10000,100000") List<Integer> instances,
        @Default("1000") int applications,
        @Default("5000") int watchers,
        @Default("3") int rounds,
        @Default("30") int warmUp,
        @Default("4") int seconds,
        @Default("server/target/rollcall.jar") Path server,

        @Default("server/reference/target/spring-eureka.classpath")
        Path reference,

        @Default("benchmarks/results") Path out) {
    enum Part {
        HEAP,
        CHANGE,
        FAILOVER
    }

    static ClientsSettings read(String... arguments) {
        ClientsSettings settings = Flags.read(ClientsSettings.class, List.of(arguments), Map.of());

        if (settings.instances.stream().anyMatch(count -> count < 1 || count % 1_000 != 0)) {
            throw new IllegalArgumentException("--instances takes positive multiples of 1000");
        }
        if (settings.applications < 1 || settings.applications % CallGraph.CALLED != 0) {
            throw new IllegalArgumentException("--applications takes a positive multiple of " + CallGraph.CALLED);
        }
        if (settings.watchers < 1 || settings.rounds < 1 || settings.seconds < 1) {
            throw new IllegalArgumentException("--watchers, --rounds and --seconds are at least 1");
        }
        return settings;
    }

    /** The registry that the watchers follow. */
    CallGraph watched() {
        return new CallGraph(new Fleet(applications, 10));
    }
}
