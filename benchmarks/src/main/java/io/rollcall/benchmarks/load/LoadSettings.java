package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Flags.Default;
import io.rollcall.benchmarks.Fleet;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings of a run.
 *
 * @param beforeJvm additional JVM flags of the build {@code before}
 * @param requests {@code start}, {@code cancel}, or a kind of {@link LoadRequest#ofKind}
 */
public record LoadSettings(
        @Default("server/target/rollcall.jar") Path server,
        @Default("before.jar") Path before,
        @Default(value = "", separator = " ") List<String> beforeJvm,
        @Default("renew") String requests,
        @Default("100") int applications,
        @Default("10000") int instances,
        @Default("8") int connections,
        @Default("5") int seconds,
        @Default("7") int rounds,
        @Default(value = "-Xmx1g", separator = " ") List<String> jvm) {
    Fleet fleet() {
        return new Fleet(applications, instances / applications);
    }
}
