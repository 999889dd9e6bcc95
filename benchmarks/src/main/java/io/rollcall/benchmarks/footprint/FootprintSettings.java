package io.rollcall.benchmarks.footprint;

import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;

/**
 * The flags, with times in seconds.
 *
 * @param idle the pause after the start, and also the length of each measurement of idle CPU time
 * @param seconds how long each load is measured, after a warm-up of the same length
 * @param age the uptime at which idle CPU time and durable writes are measured again; 0 for never
 * @param before the start script of another build, which takes the place of Consul
 * @param beforeJvm additional JVM flags of that build
 */
public record FootprintSettings(
        @Default("60") int idle,
        @Default("6") int seconds,
        @Default("600") int age,
        @Default("server/bin/rollcall") Path script,
        @Default("") String before,
        @Default("") String beforeJvm,
        @Default("consul") String consul,
        @Default("benchmarks/results") Path out) {}
