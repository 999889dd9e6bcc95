package io.rollcall.server.cli.cluster;

import io.rollcall.server.platform.config.CommandVariable;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Command(
        name = "snapshot",
        description = "Saves all persistent entries to a file, or restores them, while the nodes run.",
        subcommands = {SnapshotSave.class, SnapshotRestore.class})
public final class SnapshotCommand {
    /** A node takes some seconds to compress 100,000 entries. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Replaces the help text of {@code --namespace}. An annotation cannot override the option of a mixin. */
    static void describeNamespace(CommandSpec command, String description) {
        OptionSpec shared = command.findOption(CommandVariable.NAMESPACE.option());
        command.remove(shared);
        command.addOption(shared.toBuilder().description(description).build());
    }
}
