package io.rollcall.server.cli.cluster;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.backup.BackupReader;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.BackupConnection;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.files.SyncedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Saves all persistent entries of a cluster to a file that only its owner can read. */
@Command(name = "save", description = "Saves a consistent snapshot of the persistent entries of all namespaces.")
final class SnapshotSave extends NodeCommand {
    private static final Set<String> STANDARD_OUTPUT = Set.of("-", "/dev/stdout");

    @Parameters(index = "0", paramLabel = "FILE", description = "A file of compressed JSON lines.")
    private Path file = Path.of("");

    @Option(names = "--force", description = "Replaces FILE if it exists.")
    private boolean force;

    @Option(names = "--stale", description = "Saves this node's entries even without a leader, when they may be stale.")
    private boolean stale;

    @Spec
    void describeNamespace(CommandSpec command) {
        SnapshotCommand.describeNamespace(
                command, "Selects nothing, because a backup contains all namespaces. Give it to snapshot restore.");
    }

    record Saved(String file, long entries, long seq, int bytes) {}

    @Override
    public int run(Console console) {
        BackupConnection connection = at.connectForBackup(console, SnapshotCommand.TIMEOUT);
        checkNamespace(connection, console);
        NodeClient node = connection.node();
        requireTarget();
        byte[] content = node.download("raft/entries" + (stale ? "" : "?consistent=true"));
        BackupReader.Head head;
        try {
            head = BackupReader.read(new ByteArrayInputStream(content), entry -> {});
        } catch (IOException damaged) {
            throw new CommandFailedException("what " + node + " sent is no snapshot: " + damaged.getMessage());
        }
        write(content);
        if (json.isWanted()) {
            console.printJson(new Saved(file.toString(), head.entries(), head.seq(), content.length));
        } else {
            console.out()
                    .println("Saved " + SnapshotRestore.entries(head.entries()) + " to " + file + " ("
                            + (content.length + 1023) / 1024 + " KiB).");
        }
        return 0;
    }

    /** Accepts {@code public} and the variable with a warning, because scripts rely on these for a complete backup. */
    private static void checkNamespace(BackupConnection connection, Console console) {
        Namespace chosen = connection.chosen();
        if (chosen != null && !chosen.isPublic()) {
            throw CommandFailedException.refused("a backup contains all namespaces; save it without one, and give"
                    + " --namespace " + chosen + " to snapshot restore");
        }
        if (chosen != null || connection.ofVariable() != null) {
            console.warn("a backup contains all namespaces, so this command ignores "
                    + (chosen != null ? "the namespace public" : "ROLLCALL_NAMESPACE"));
        }
    }

    /** Checks the file before a long download. */
    private void requireTarget() {
        Path folder = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)) {
            throw new CommandFailedException(file + " is a directory; name a file in it");
        }
        if (STANDARD_OUTPUT.contains(file.toString()) || (Files.exists(file) && !Files.isRegularFile(file))) {
            throw new CommandFailedException(
                    "cannot save to '" + file + "': name a regular file, not standard output, a pipe or a device");
        }
        if (folder == null || !Files.isDirectory(folder)) {
            throw new CommandFailedException("there is no directory " + folder + " for " + file.getFileName());
        }
        if (!force && Files.exists(file)) {
            throw new CommandFailedException(file + " exists; --force replaces it");
        }
    }

    private void write(byte[] content) {
        try {
            SyncedFile.replace(file, channel -> {
                Channels.newOutputStream(channel).write(content);
                // Another process may have created the file during the download.
                requireTarget();
            });
        } catch (IOException failed) {
            throw new CommandFailedException("cannot write " + file + ": " + failed);
        }
    }
}
