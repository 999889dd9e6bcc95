package io.rollcall.server.cli.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.EvictionDocument;
import io.rollcall.server.api.EvictionDocument.SilentNodes;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "evict",
        description = {
            "Removes the held instances at all nodes.",
            "An instance that still runs registers again, which ends its drain. The instances of a silent or dead"
                    + " node are hidden until it returns, which needs --all-namespaces if other namespaces are affected.",
            "If instances stay held, name their node with --at, repeat the command after one lease, or deregister"
                    + " them."
        })
public final class EvictCommand extends NodeCommand {
    private static final int SOME_REMAIN = 3;

    /** Nodes evict at their next tick, and replication takes a moment more. */
    private static final int WAIT_SECONDS = 4;

    /**
     * Leases that were renewed through a silent node may need three requests. The first ends self-preservation at their home,
     * and the second the silence. They then expire together, which can start self-preservation again.
     */
    private static final int MAX_REQUESTS = 3;

    @Option(names = "--all-namespaces", description = "Evicts in all namespaces that you operate.")
    private boolean allNamespaces;

    @Option(names = "--dry-run", description = "Shows the held instances, and removes none.")
    private boolean isDryRun;

    @Option(
            names = "--take-last",
            description =
                    "Confirms that an application or a virtual address may lose its last instances. Without it, the "
                            + "command asks at a terminal, and fails in a script.")
    private boolean takesLast;

    @Spec
    void describeExitCodes(CommandSpec spec) {
        spec.usageMessage()
                .exitCodeList(UsageMessageSpec.keyValuesMap(
                        "0:done, or no instance is held",
                        "1:rejected, or not confirmed",
                        "2:no node is available, or an argument is wrong",
                        SOME_REMAIN + ":some instances are still held"));
    }

    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        Set<String> confirmed = new HashSet<>();
        EvictionDocument preview = ask(node, "GET");
        if (!json.isWanted()) {
            print(preview, node, console.out());
        }
        warn(preview, console);
        if (isDryRun) {
            if (json.isWanted()) {
                console.printJson(preview);
            } else {
                console.out().println("This was a dry run, so nothing has changed.");
            }
            return 0;
        }
        // A further application may lose its living instances while the question is open.
        while (!takesLast && confirmed.addAll(lastOf(preview))) {
            confirm(preview, console);
            preview = ask(node, "GET");
        }
        EvictionReport report = EvictionReport.check(
                node, preview.applications().isEmpty() ? preview : evict(node, confirmed, console));
        if (json.isWanted()) {
            console.printJson(report);
        } else {
            report.print(console.out());
        }
        return report.stillHeld().isEmpty() ? 0 : SOME_REMAIN;
    }

    private EvictionDocument ask(NodeClient node, String method) {
        return node.as(EvictionDocument.class, node.ask(method, "eviction?all-namespaces=" + allNamespaces));
    }

    /** Repeats the request only while it takes nothing that the operator has not seen or confirmed. */
    private EvictionDocument evict(NodeClient node, Set<String> confirmed, Console console) {
        EvictionDocument first = ask(node, "POST");
        Set<InstanceKey> asked = new HashSet<>(first.keys());
        int requests = first.silentNodes() == SilentNodes.INCLUDED ? MAX_REQUESTS : 1;
        EvictionDocument left = awaitRemoval(node, console);
        for (int sent = 1; sent < requests && !left.keys().isEmpty(); sent++) {
            if (!asked.containsAll(left.keys()) || !(takesLast || confirmed.containsAll(lastOf(left)))) {
                break;
            }
            ask(node, "POST");
            left = awaitRemoval(node, console);
        }
        return first;
    }

    /** Returns the preview after the wait. */
    private EvictionDocument awaitRemoval(NodeClient node, Console console) {
        for (int second = 1; ; second++) {
            console.sleep(Duration.ofSeconds(1));
            EvictionDocument left = ask(node, "GET");
            if (left.keys().isEmpty() || second == WAIT_SECONDS) {
                return left;
            }
        }
    }

    private static List<String> lastOf(EvictionDocument preview) {
        return preview.applications().stream()
                .filter(EvictionDocument.Application::losesLast)
                .map(EvictCommand::name)
                .toList();
    }

    private static String name(EvictionDocument.Application app) {
        return Words.printable(app.name() + " in " + app.namespace());
    }

    private void confirm(EvictionDocument preview, Console console) {
        String loss = "the last instances of " + String.join(", ", lastOf(preview));
        Console.Prompt prompt = console.terminal()
                .get()
                .filter(any -> !json.isWanted())
                .orElseThrow(() -> CommandFailedException.refused(
                        "the eviction would take " + loss + ", so nothing was changed; confirm it with --take-last"));
        if (!prompt.ask("Evict " + loss + "? [y/N] ").strip().matches("(?i)y|yes")) {
            throw CommandFailedException.refused("the eviction was not confirmed, so nothing was changed");
        }
    }

    private void print(EvictionDocument preview, NodeClient node, PrintWriter out) {
        if (preview.applications().isEmpty()) {
            out.println("No instance is held in "
                    + (allNamespaces ? "a namespace that you operate." : "the namespace " + node.namespace() + "."));
            return;
        }
        TextTable table = new TextTable("NAMESPACE", "APPLICATION", "HEALTHY", "HELD", "INSTANCES");
        preview.applications()
                .forEach(app -> table.add(
                        app.namespace(),
                        app.name(),
                        Integer.toString(app.living()),
                        Integer.toString(app.held().size()),
                        isDryRun ? Words.printable(String.join(", ", app.held())) : EvictionReport.some(app.held())));
        table.print(out);
    }

    private void warn(EvictionDocument preview, Console console) {
        if (preview.cutOff()) {
            console.err()
                    .println(
                            "rollcall: this node is cut off from most nodes, so these instances may send their heartbeats there; name another node with --at");
        }
        if (!preview.otherNamespaces().isEmpty()) {
            console.err()
                    .println("rollcall: instances stay held in other namespaces: "
                            + EvictionReport.some(preview.otherNamespaces())
                            + (allNamespaces ? "" : "; see --all-namespaces"));
        }
        if (preview.silentNodes() == SilentNodes.INCLUDED
                && !preview.applications().isEmpty()) {
            console.err()
                    .println(
                            "rollcall: the instances of a silent or stopped node return if they still send heartbeats");
        }
        preview.applications().stream()
                .filter(app -> app.losesLast() && app.living() > 0 && preview.silentNodes() == SilentNodes.INCLUDED)
                .forEach(
                        app -> console.err()
                                .println(
                                        "rollcall: all healthy instances of " + name(app)
                                                + " are at a silent or stopped node, so they are removed too when their leases expire"));
        String advice = switch (preview.silentNodes()) {
            case NONE, INCLUDED -> "";
            case NEEDS_ALL_NAMESPACES -> "add --all-namespaces";
            case FORBIDDEN -> "use a role operate without @";
        };
        if (!advice.isEmpty() && !preview.applications().isEmpty()) {
            console.err()
                    .println(
                            "rollcall: instances that are held for a silent or stopped node stay, because their eviction concerns all namespaces; "
                                    + advice + ", or remove each with rollcall cancel");
        }
    }
}
