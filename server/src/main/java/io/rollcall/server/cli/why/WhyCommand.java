package io.rollcall.server.cli.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.registry.compose.Ranking;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "why",
        description = {
            "Explains whether an instance receives traffic, and what happened to it.",
            "Without ID, shows the application's verdict, lost instances and callers. It queries every node of "
                    + "--at, because each knows only a part. With ID, the exit code is 1 if no node lists the instance."
        })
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
            description = "ID of the instance, as rollcall ls APP shows it.")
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
        Map<String, NodeClient> answered = new LinkedHashMap<>();
        var nodes = askEach(
                all,
                node -> WhyReport.ask(new InstanceClient(node, key), now),
                (node, found) -> answered.put(found.node(), node),
                failures);
        List<HistoryDocument> others = PeerHistories.ask(answered, key.app(), key.id(), failures);
        return WhyReport.of(all.namespace().key(key.app(), key.id()), nodes, others, failures, now);
    }

    private static Report ofApplication(String app, NodeClient all, Instant now) {
        List<String> failures = new ArrayList<>();
        Map<String, NodeClient> answered = new LinkedHashMap<>();
        var nodes = askEach(
                all,
                node -> ApplicationReport.Findings.ask(node, app, now),
                (node, found) -> answered.put(found.node(), node),
                failures);
        List<HistoryDocument> others = PeerHistories.ask(answered, app, "", failures);
        OutageReport summary = OutageReport.ask(app, nodes, answered, failures);
        return new ApplicationReport(app, all.namespace(), all.namespaceOption(), summary, nodes, others, failures);
    }

    /** Returns at least one answer, and adds to {@code failures} why other nodes gave none. */
    private static <T> List<T> askEach(
            NodeClient nodes,
            Function<NodeClient, T> question,
            BiConsumer<NodeClient, T> onAnswer,
            List<String> failures) {
        List<T> answers = new ArrayList<>();
        for (NodeClient node : nodes.eachAlive(failures::add)) {
            try {
                T answer = question.apply(node);
                answers.add(answer);
                onAnswer.accept(node, answer);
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

    /** Asks for the history below a path. Returns null if the node gives none. */
    static @Nullable HistoryDocument history(NodeClient node, String path) {
        return node.findIfServed(path + "/history", HistoryDocument.class).orElse(null);
    }

    /** Empty if the namespace has no fallback. */
    static Optional<Ranking> ranking(NodeClient node, String app) {
        return node.findIfServed("applications/" + NodeClient.path(app) + "/ranking", Ranking.class);
    }
}
