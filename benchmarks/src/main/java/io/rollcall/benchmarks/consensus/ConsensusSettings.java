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
        @Default("rollcall,grpc,gateway") List<String> sides,
        @Default("1,16,64") List<Integer> writers,
        @Default("600") int warmUp,
        @Default("5") int seconds,
        @Default("5") int rounds,
        @Default("20") int tries,
        @Default("kill") String fault,
        @Default("100000") int entries) {
    /** The JVM flags of each node. */
    List<String> flags() throws IOException {
        return StartScript.flags(server, jvm);
    }

    Path directory() {
        return Path.of(dir.isEmpty() ? System.getProperty("java.io.tmpdir") : dir);
    }

    ConsensusSettings withJvm(List<String> flags) {
        return with(server, flags);
    }

    /** The same with the other build. */
    ConsensusSettings withBefore() {
        return with(before, beforeJvm.isEmpty() ? jvm : beforeJvm);
    }

    private ConsensusSettings with(Path jar, List<String> flags) {
        return new ConsensusSettings(
                jar, before, flags, beforeJvm, dir, json, etcd, sides, writers, warmUp, seconds, rounds, tries, fault,
                entries);
    }

    Duration window() {
        return Duration.ofSeconds(seconds);
    }
}
