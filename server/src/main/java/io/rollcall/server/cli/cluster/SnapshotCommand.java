package io.rollcall.server.cli.cluster;

import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.remote.NodeClient;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall snapshot save|restore}: backs up the persistent entries of a running cluster, and restores them. */
public record SnapshotCommand() implements Command {
    private static final String FORCE = "--force";
    private static final String STALE = "--stale";
    private static final String DRY_RUN = "--dry-run";
    private static final String MISSING_ONLY = "--missing-only";

    /** A node takes some seconds to compress 100,000 entries. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "snapshot", "Saves all persistent entries to a file, or restores them, while the nodes run.");
        add(spec, "save", "Saves the persistent entries as they are at one moment.")
                .addOption(Options.flag(FORCE, "Replaces FILE if it exists."))
                .addOption(Options.flag(
                        STALE, "Saves what this node has, even if it may lack changes because there is no leader."));
        add(spec, "restore", "Brings the entries in a file back. Entries that the file does not have stay as they are.")
                .addOption(Options.flag(DRY_RUN, "Says what would change, and changes nothing."))
                .addOption(Options.flag(
                        MISSING_ONLY, "Adds the entries that are missing, and leaves those that have changed."));
        return spec;
    }

    private static CommandSpec add(CommandSpec snapshot, String name, String description) {
        CommandSpec spec = NodeClient.addOptions(Options.command(name, description))
                .addPositional(Options.argument(0, "FILE", "A file of compressed JSON lines."));
        snapshot.addSubcommand(name, spec);
        return spec;
    }

    @Override
    public int run(ParseResult snapshot, Console console) {
        if (!snapshot.hasSubcommand()) {
            throw new CommandFailedException("say which: save or restore");
        }
        ParseResult parsed = snapshot.subcommand();
        Path file = Path.of(parsed.matchedPositionalValue(0, ""));
        NodeClient node = NodeClient.of(parsed, TIMEOUT);
        boolean json = parsed.hasMatchedOption(NodeClient.JSON);
        if (parsed.commandSpec().name().equals("save")) {
            return new SnapshotSave(node, file, console, json)
                    .run(parsed.hasMatchedOption(FORCE), parsed.hasMatchedOption(STALE));
        }
        return new SnapshotRestore(node, file, console, json)
                .run(parsed.hasMatchedOption(DRY_RUN), parsed.hasMatchedOption(MISSING_ONLY));
    }
}
