package io.rollcall.benchmarks.footprint;

import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;

/**
 * The flags, with times in seconds.
 *
 * @param idle how long the new nodes rest before their CPU time counts, and how long it counts
 * @param seconds of each load, after a warm-up of the same length
 * @param age of the nodes when their idle CPU time and their durable writes are measured again; 0 for never
 * @param before the start script of another build, which takes the place of Consul
 */
public record FootprintSettings(
        @Default("60") int idle,
        @Default("6") int seconds,
        @Default("600") int age,
        @Default("server/bin/rollcall") Path script,
        @Default("") String before,
        @Default("consul") String consul,
        @Default("benchmarks/results") Path out) {}
