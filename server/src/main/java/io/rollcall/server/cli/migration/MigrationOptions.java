package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.AccessOptions;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code import} and {@code diff} share. */
final class MigrationOptions {
    @Mixin
    final AccessOptions access = new AccessOptions();

    Duration within = Duration.ofSeconds(30);

    @Option(names = "--within", paramLabel = "TIME", description = "Time limit for each answer. Default 30s.")
    void setWithin(String typed) {
        within = OptionValue.duration("within", typed, "100ms", "10m");
    }
}
