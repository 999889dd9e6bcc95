package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Fleet;
import java.nio.file.Path;
import java.util.List;

/**
 * The flags, with times in seconds.
 *
 * @param nodes 1 for a plain node, or 3 for a secured cluster
 * @param retention how long the deltas of all sides keep a change. A shorter time makes a node old sooner
 * @param arrival the time within which all clients start
 * @param seconds the time within which all clients are replaced
 * @param rounds the number of rollouts for each side, each with new servers
 */
public record RolloutSettings(
        @Default("rollcall,eureka") List<String> sides,
        @Default("10000") int clients,
        @Default("usual") Fleet.Shape shape,
        @Default("1") int nodes,
        @Default("new") Age age,
        @Default("" + Run.DEFAULT_RETENTION) int retention,
        @Default("30") int arrival,
        @Default("60") int seconds,
        @Default("1") int rounds,
        @Default(value = "-Xmx256m", separator = " ") List<String> jvm,
        @Default(value = "", separator = " ") List<String> beforeJvm,
        @Default(value = "-Xmx1g", separator = " ") List<String> eurekaJvm,
        @Default("server/target/rollcall.jar") Path server,
        @Default("before.jar") Path before,

        @Default("server/reference/current/target/spring-eureka.classpath")
        Path reference,

        @Default("benchmarks/results") Path out)
        implements Run.Settings {
    /** The state of the nodes when the rollout begins. */
    public enum Age {
        /** The fleet has just registered, so the delta contains all of it. */
        NEW,
        /** The delta has emptied. */
        OLD
    }

    public RolloutSettings {
        if (nodes != 1 && nodes != 3) {
            throw new IllegalArgumentException("--nodes " + nodes + ": use 1 or 3");
        }
    }
}
