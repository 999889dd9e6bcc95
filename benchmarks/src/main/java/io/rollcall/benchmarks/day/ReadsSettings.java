package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Fleet;
import java.nio.file.Path;
import java.util.List;

/**
 * The flags, with times in seconds.
 *
 * @param only the kinds of read
 * @param retention how long the deltas of all sides keep a change. The rounds begin when the fleet has left the deltas
 * @param warmUp the time of requests at full speed, for each server
 * @param seconds the length of a round. Eureka renders its answers every 30 s, so only a multiple of 30 is fair
 */
public record ReadsSettings(
        @Default("rollcall,eureka") List<String> sides,

        @Default("json-delta,json-list,virtual-address,xml-delta,xml-list,application")
        List<String> only,

        @Default("5000") int instances,
        @Default("usual") Fleet.Shape shape,
        @Default("" + Run.DEFAULT_RETENTION) int retention,
        @Default("4") int warmUp,
        @Default("3") int rounds,
        @Default("30") int seconds,
        @Default(value = "-Xmx256m", separator = " ") List<String> jvm,
        @Default(value = "", separator = " ") List<String> beforeJvm,
        @Default(value = "-Xmx1g", separator = " ") List<String> eurekaJvm,
        @Default("server/target/rollcall.jar") Path server,
        @Default("before.jar") Path before,

        @Default("server/reference/current/target/spring-eureka.classpath")
        Path reference,

        @Default("benchmarks/results") Path out)
        implements Run.Settings {}
