package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Fleet;
import java.nio.file.Path;
import java.util.List;

/**
 * The flags, with times in seconds.
 *
 * @param arrival the time within which all clients start
 * @param warmUp the time of the whole traffic before the first round. It begins 210 s after the last client has started
 * @param seconds the length of a round
 */
public record DaySettings(
        @Default("rollcall,eureka") List<String> sides,
        @Default("5000") int clients,
        @Default("usual") Fleet.Shape shape,
        @Default("90") int arrival,
        @Default("60") int warmUp,
        @Default("5") int rounds,
        @Default("60") int seconds,
        @Default(value = "-Xmx80m", separator = " ") List<String> jvm,
        @Default(value = "", separator = " ") List<String> beforeJvm,
        @Default(value = "-Xmx256m", separator = " ") List<String> eurekaJvm,
        @Default("server/target/rollcall.jar") Path server,
        @Default("before.jar") Path before,

        @Default("server/reference/current/target/spring-eureka.classpath")
        Path reference,

        @Default("benchmarks/results") Path out)
        implements Run.Settings {}
