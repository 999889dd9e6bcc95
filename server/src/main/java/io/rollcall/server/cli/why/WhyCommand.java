package io.rollcall.server.cli.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.protocol.v1.document.HistoryDocument;
import io.rollcall.server.registry.compose.Ranking;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "why",
        description =
                "Says why callers see an instance, or do not, and what happened to it. Without ID, lists the instances"
                        + " that came and went lately. Asks every node of --at, because each knows a part.")
public final class WhyCommand extends NodeCommand {
    /** The answer for an instance or an application. */
    interface Report {
        /** Whether any node lists it. */
        boolean isListed();

        void print(PrintWriter out);

        Record json();
    }

    @Parameters(index = "0", paramLabel = "APP", description = "Name of the application, in any letter case.")
    private String typedApp = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "Id of the instance, as rollcall ls APP shows it.")
    private @Nullable String id;

    @Override
    public int run(Console console) {
        Instant now = console.wall().instant();
        Report report = id == null
                ? ofApplication(InstanceClient.app(typedApp), at.connect(console), now)
                : ofInstance(InstanceClient.key(typedApp, id), at.connect(console), now);
        if (json.isWanted()) {
            console.printJson(report.json());
        } else {
            report.print(console.out());
        }
        return report.isListed() ? 0 : CommandFailedException.REFUSED;
    }

    private static Report ofInstance(InstanceKey key, NodeClient all, Instant now) {
        List<String> failures = new ArrayList<>();
        var nodes = askEach(all, node -> WhyReport.ask(new InstanceClient(node, key), now), failures);
        return WhyReport.of(all.namespace().key(key.app(), key.id()), nodes, failures, now);
    }

    private static Report ofApplication(String app, NodeClient all, Instant now) {
        List<String> failures = new ArrayList<>();
        var nodes = askEach(all, node -> ApplicationReport.Findings.ask(node, app, now), failures);
        return new ApplicationReport(app, all.namespaceOption(), nodes, failures);
    }

    /** Returns at least one answer, and adds to {@code failures} why other nodes gave none. */
    private static <T> List<T> askEach(NodeClient nodes, Function<NodeClient, T> question, List<String> failures) {
        List<T> answers = new ArrayList<>();
        for (NodeClient node : nodes.each()) {
            try {
                answers.add(question.apply(node));
            } catch (CommandFailedException failed) {
                if (failed.exitCode() == CommandFailedException.REFUSED) {
                    throw failed;
                }
                failures.add(failed.getMessage());
            }
        }
        if (answers.isEmpty()) {
            throw new CommandFailedException(String.join("; ", failures));
        }
        return answers;
    }

    /** Asks for the history below a path. Returns null for nodes of earlier releases. */
    static @Nullable HistoryDocument history(NodeClient node, String path) {
        return ifServed(node, path + "/history", HistoryDocument.class).orElse(null);
    }

    /** Empty if the namespace has no fallback, or the node has an earlier release. */
    static Optional<Ranking> ranking(NodeClient node, String app) {
        return ifServed(node, "applications/" + NodeClient.path(app) + "/ranking", Ranking.class);
    }

    private static <T extends Record> Optional<T> ifServed(NodeClient node, String path, Class<T> type) {
        try {
            return node.find("GET", path).map(found -> node.as(type, found));
        } catch (CommandFailedException failed) {
            if (failed.exitCode() == CommandFailedException.REFUSED) {
                throw failed;
            }
            return Optional.empty();
        }
    }
}
