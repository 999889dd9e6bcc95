package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.v1.backup.BackupEntry;
import io.rollcall.server.protocol.v1.backup.BackupReader;
import io.rollcall.server.protocol.v1.backup.BackupReader.Head;
import io.rollcall.server.protocol.v1.backup.RestorePlan;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Restores the persistent entries in a file. Checks the whole file before the first change, and reads it again to send
 * the entries, so that a large one takes little memory.
 */
record SnapshotRestore(NodeClient node, Path file, Console console, boolean json) {
    private static final int MAX_NAMES = 20;
    private static final double MIB = 1 << 20;

    /** @param missingOnly whether entries that have changed since stay as they are */
    int run(boolean dryRun, boolean missingOnly) {
        RestorePlan plan = new RestorePlan();
        Head head = readFile(plan::addSaved);
        readPresent(plan);
        ObjectNode report = new ObjectMapper()
                .createObjectNode()
                .put("saved", head.saved().toString())
                .put("entries", head.entries())
                .put("missing", plan.missing().size())
                .put("changed", plan.changed().size())
                .put("same", plan.same())
                .put("others", plan.others());
        if (!json) {
            print(head, plan, missingOnly);
        }
        if (missingOnly) {
            plan.keepChanged();
        }
        requireRoom(plan);
        RestoreSender sender = new RestoreSender(
                node, console, plan.missing().size() + plan.changed().size());
        if (!dryRun) {
            readFile(entry -> plan.replaced(entry.key()).ifPresent(version -> sender.add(entry.withVersion(version))));
            sender.send();
        }
        if (json) {
            report.put("restored", sender.restored()).putArray("left").addAll(sender.left());
            console.out().println(report.toPrettyString());
        } else {
            printResult(dryRun, sender);
        }
        return sender.left().isEmpty() ? 0 : CommandFailedException.REFUSED;
    }

    /** Refuses a restore that the node's limits would stop halfway. Nodes of earlier releases report no limits. */
    private void requireRoom(RestorePlan plan) {
        JsonNode cluster = node.ask("GET", "cluster");
        int instances = cluster.path("roomForInstances").asInt(Integer.MAX_VALUE);
        if (plan.missing().size() > instances) {
            throw CommandFailedException.refused("nothing was restored: the file adds "
                    + entries(plan.missing().size()) + ", and limits.instances of " + node + " allows " + instances
                    + " more; raise it on every node");
        }
        JsonNode share = cluster.path("heap").path("shares").path(Share.REGISTRY.label());
        long used = share.path("usedBytes").asLong();
        long room = Math.max(0, share.path("capacityBytes").asLong(Long.MAX_VALUE) - used);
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

    private Head readFile(Consumer<BackupEntry> receiver) {
        try {
            return BackupReader.read(Files.newInputStream(file), receiver);
        } catch (IOException unusable) {
            throw new CommandFailedException("cannot restore " + file + ": " + TextFile.reason(unusable));
        }
    }

    private void readPresent(RestorePlan plan) {
        byte[] present = node.download("raft/entries?consistent=true");
        try {
            BackupReader.read(new ByteArrayInputStream(present), plan::addPresent);
        } catch (IOException broken) {
            throw new CommandFailedException(node + " sent no usable list of its entries: " + broken.getMessage());
        }
    }

    private void print(Head head, RestorePlan plan, boolean missingOnly) {
        console.out().println(file + " was saved at " + head.saved() + " and has " + entries(head.entries()) + ":");
        print(plan.missing(), "missing, to be added");
        print(plan.changed(), missingOnly ? "changed since, left as they are" : "changed since, to be set back");
        console.out().println("  " + plan.same() + " the same");
        console.out().println("Entries that are not in the file, and stay: " + plan.others());
        console.out().flush();
    }

    private void print(Collection<InstanceKey> keys, String what) {
        console.out().println("  " + keys.size() + " " + what);
        keys.stream().limit(MAX_NAMES).forEach(key -> console.out()
                .println("    " + PrintedText.printable(key.app() + " " + key.id())));
        if (keys.size() > MAX_NAMES) {
            console.out().println("    and " + (keys.size() - MAX_NAMES) + " more");
        }
    }

    private void printResult(boolean dryRun, RestoreSender sender) {
        if (dryRun) {
            console.out().println("Nothing was changed, because of --dry-run.");
            return;
        }
        for (JsonNode left : sender.left()) {
            console.out()
                    .println("Not restored: "
                            + PrintedText.printable(left.path("app").asText() + " "
                                    + left.path("id").asText() + ": "
                                    + left.path("why").asText()));
        }
        console.out().println("Restored " + entries(sender.restored()) + ".");
    }

    /** Returns a number of entries in words. */
    static String entries(long count) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "entry" : "entries");
    }
}
