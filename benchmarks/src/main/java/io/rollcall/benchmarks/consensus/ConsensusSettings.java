package io.rollcall.benchmarks.consensus;

import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.StartScript;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a run.
 *
 * @param before another build, which {@code consensus writes} measures as the side {@code before}
 * @param jvm added to the JVM flags of the start script
 * @param beforeJvm takes the place of {@code jvm} for the side {@code before}; empty for the same flags
 * @param dir parent of all data directories; empty for the system's temporary directory
 * @param json file for the figures as JSON; empty for none
 * @param etcd the etcd program
 * @param sides what is measured
 * @param writers numbers of concurrent writers, measured in turn
 * @param warmUp seconds of load between the two measurements; a JVM that still compiles is several times slower
 * @param fault for {@code failover}: what happens to the leader, {@code kill} or {@code freeze}
 */
public record ConsensusSettings(
        @Default("server/target/rollcall.jar") Path server,
        @Default("before.jar") Path before,
        @Default(value = "-Xmx1g", separator = " ") List<String> jvm,
        @Default(value = "", separator = " ") List<String> beforeJvm,
        @Default("") String dir,
        @Default("") String json,
        @Default("etcd") String etcd,
        @Default("rollcall,grpc,gateway") List<Side> sides,
        @Default("1,16,64") List<Integer> writers,
        @Default("600") int warmUp,
        @Default("5") int seconds,
        @Default("5") int rounds,
        @Default("20") int tries,
        @Default("kill") LeaderLoss.Fault fault,
        @Default("100000") int entries) {
    /** The last two are etcd's own protocol and its HTTP interface. */
    enum Side {
        ROLLCALL,
        BEFORE,
        GRPC,
        GATEWAY
    }

    /** The JVM flags of each node. */
    List<String> flags() throws IOException {
        return StartScript.flags(server, jvm);
    }

    Path directory() {
        return Path.of(dir.isEmpty() ? System.getProperty("java.io.tmpdir") : dir);
    }

    Duration window() {
        return Duration.ofSeconds(seconds);
    }
}
