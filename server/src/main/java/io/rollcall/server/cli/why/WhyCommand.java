package io.rollcall.server.cli.why;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall why}: says why callers see an instance, or do not, or which instances of an application came and went. */
public record WhyCommand() implements Command {
    /** The answer for an instance or an application. */
    interface Report {
        /** Whether any node lists it. */
        boolean isListed();

        void print(PrintWriter out);

        ObjectNode json();
    }

    @Override
    public CommandSpec spec() {
        return NodeClient.addOptions(Options.command(
                        "why",
                        "Says why callers see an instance, or do not, and what happened to it. Without ID, lists the instances that came and went lately. Asks every node of --at,"
                                + " because each knows a part."))
                .addPositional(Options.argument(0, "APP", "Name of the application, in any letter case."))
                .addPositional(Options.optionalArgument(1, "ID", "Id of the instance, as rollcall ls APP shows it."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        Instant now = console.wall().instant();
        Report report = parsed.hasMatchedPositional(1) ? ofInstance(parsed, now) : ofApplication(parsed, now);
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            console.out().println(report.json().toPrettyString());
        } else {
            report.print(console.out());
        }
        return report.isListed() ? 0 : CommandFailedException.REFUSED;
    }

    private static Report ofInstance(ParseResult parsed, Instant now) {
        InstanceClient instance = InstanceClient.of(parsed, NodeClient.TIMEOUT);
        List<String> failures = new ArrayList<>();
        List<NodeFindings> nodes = askEach(
                instance.node(), node -> NodeFindings.ask(new InstanceClient(node, instance.key()), now), failures);
        return WhyReport.of(instance.key(), nodes, failures, now);
    }

    private static Report ofApplication(ParseResult parsed, Instant now) {
        String app = InstanceClient.app(parsed.matchedPositionalValue(0, ""));
        List<String> failures = new ArrayList<>();
        var nodes = askEach(
                NodeClient.of(parsed, NodeClient.TIMEOUT),
                node -> ApplicationReport.Findings.ask(node, app, now),
                failures);
        return new ApplicationReport(app, nodes, failures);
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
}
