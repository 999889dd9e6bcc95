package io.rollcall.server.cli.cluster;

import java.time.Duration;
import picocli.CommandLine.Command;

@Command(
        name = "snapshot",
        description = "Saves all persistent entries to a file, or restores them, while the nodes run.",
        subcommands = {SnapshotSave.class, SnapshotRestore.class})
public final class SnapshotCommand {
    /** A node takes some seconds to compress 100,000 entries. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);
}
