package io.rollcall.server.cli.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.RestoreDocument;
import io.rollcall.server.backup.BackupEntry;
import io.rollcall.server.backup.BackupReader;
import io.rollcall.server.backup.BackupReader.Head;
import io.rollcall.server.backup.RestorePlan;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.BackupConnection;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Restores the persistent entries in a file. Checks the whole file before the first change, and reads it again to send
 * the entries, so that a large one takes little memory.
 */
@Command(name = "restore", description = "Restores the entries in a file. Other entries do not change.")
final class SnapshotRestore extends NodeCommand {
    private static final int MAX_NAMES = 20;
    private static final double MIB = 1 << 20;

    @Parameters(index = "0", paramLabel = "FILE", description = "A file of compressed JSON lines.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Shows what would change, and changes nothing.")
    private boolean dryRun;

    @Option(names = "--missing-only", description = "Adds the missing entries, and does not overwrite changed ones.")
    private boolean missingOnly;

    @Spec
    void describeNamespace(CommandSpec command) {
        SnapshotCommand.describeNamespace(
                command, "Restores only this namespace. Default: ROLLCALL_NAMESPACE, or else all namespaces.");
    }

    /** @param namespace the only namespace that the counts cover; null for all */
    record Restored(
            String saved,
            @Nullable String namespace,
            long entries,
            int missing,
            int changed,
            long same,
            long others,
            int restored,
            List<RestoreDocument.Left> left) {}

    @Override
    public int run(Console console) {
        BackupConnection connection = at.connectForBackup(console, SnapshotCommand.TIMEOUT);
        NodeClient node = connection.node();
        RestoreScope scope =
                new RestoreScope(connection.chosen() != null ? connection.chosen() : connection.ofVariable());
        requireRegularFile();
        RestorePlan plan = new RestorePlan(scope::contains);
        Head head = readFile(plan::addSaved);
        scope.requireEntries(plan, file);
        readPresent(node, plan);
        int changed = plan.changed().size();
        if (!json.isWanted()) {
            print(head, scope, plan, console.out());
        }
        if (missingOnly) {
            plan.keepChanged();
        }
        requireRoom(node, plan);
        RestoreSender sender = new RestoreSender(
                node, console, plan.missing().size() + plan.changed().size());
        if (!dryRun) {
            readFile(entry -> plan.replaced(entry.key()).ifPresent(version -> sender.add(entry.withVersion(version))));
            sender.send();
        }
        RestoreDocument result = sender.result();
        if (json.isWanted()) {
            console.printJson(new Restored(
                    head.saved().toString(),
                    scope.name(),
                    plan.saved(),
                    plan.missing().size(),
                    changed,
                    plan.same(),
                    plan.others(),
                    result.restored(),
                    result.left()));
        } else {
            printResult(result, console.out());
        }
        return result.left().isEmpty() ? 0 : CommandFailedException.REFUSED;
    }

    /** Refuses a restore that the node's limits would stop halfway. */
    private static void requireRoom(NodeClient node, RestorePlan plan) {
        ClusterDocument cluster = node.get("cluster", ClusterDocument.class);
        int instances = Objects.requireNonNullElse(cluster.roomForInstances(), Integer.MAX_VALUE);
        if (plan.missing().size() > instances) {
            throw CommandFailedException.refused("nothing was restored: the file adds "
                    + entries(plan.missing().size()) + ", and limits.instances of " + node + " allows " + instances
                    + " more; raise it on every node");
        }
        ClusterDocument.HeapShare share =
                cluster.heap() == null ? null : cluster.heap().shares().get(Share.REGISTRY.label());
        if (share == null) {
            return;
        }
        long used = share.usedBytes();
        long room = Math.max(0, share.capacityBytes() - used);
        long added = plan.addedBytes();
        if (added > room) {
            throw CommandFailedException.refused(String.format(
                    Locale.ROOT,
                    "nothing was restored: the entries need %.1f MiB of the heap budget, and %s has %.1f MiB left; start every node with -Xmx%dm or more in ROLLCALL_JAVA_OPTS",
                    added / MIB,
                    node,
                    room / MIB,
                    HeapBudget.heapMibFor(used + added)));
        }
    }

    /** A pipe would be empty at the second reading. A dry run reads only once. */
    private void requireRegularFile() {
        boolean isStream = Files.exists(file)
                ? !dryRun && !Files.isRegularFile(file) && !Files.isDirectory(file)
                : file.toString().equals("-");
        if (isStream) {
            throw new CommandFailedException(
                    "cannot restore '" + file + "': name a regular file, not standard input, a pipe or a device");
        }
    }

    private Head readFile(Consumer<BackupEntry> receiver) {
        try {
            return BackupReader.read(Files.newInputStream(file), receiver);
        } catch (IOException unusable) {
            throw new CommandFailedException("cannot restore " + file + ": " + TextFile.reason(unusable));
        }
    }

    private static void readPresent(NodeClient node, RestorePlan plan) {
        byte[] present = node.download("raft/entries?consistent=true");
        try {
            BackupReader.read(new ByteArrayInputStream(present), plan::addPresent);
        } catch (IOException broken) {
            throw new CommandFailedException(node + " sent no usable list of its entries: " + broken.getMessage());
        }
    }

    private void print(Head head, RestoreScope scope, RestorePlan plan, PrintWriter out) {
        out.println(
                file + " was saved at " + head.saved() + " and has " + entries(plan.saved()) + scope.phrase() + ":");
        print(plan.missing(), "missing, to be added", out);
        print(plan.changed(), missingOnly ? "changed since, left as they are" : "changed since, to be set back", out);
        out.println("  " + plan.same() + " the same");
        out.println("Entries" + scope.phrase() + " that are not in the file, and stay: " + plan.others());
    }

    private static void print(Collection<InstanceKey> keys, String what, PrintWriter out) {
        out.println("  " + keys.size() + " " + what);
        keys.stream()
                .limit(MAX_NAMES)
                .forEach(key -> out.println("    " + Words.printable(key.app() + " " + key.id())));
        if (keys.size() > MAX_NAMES) {
            out.println("    and " + (keys.size() - MAX_NAMES) + " more");
        }
    }

    private void printResult(RestoreDocument result, PrintWriter out) {
        if (dryRun) {
            out.println("Nothing was changed, because of --dry-run.");
            return;
        }
        for (RestoreDocument.Left left : result.left()) {
            out.println("Not restored: " + Words.printable(left.app() + " " + left.id() + ": " + left.why()));
        }
        out.println("Restored " + entries(result.restored()) + ".");
    }

    /** Returns a number of entries in words. */
    static String entries(long count) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "entry" : "entries");
    }
}
