package io.rollcall.server.cli.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options, the run and the exit codes that {@code maintenance on} and {@code off} share. */
abstract class MaintenanceChange extends NodeCommand {
    private static final int INCOMPLETE = 3;

    @Mixin
    final SelectorOptions selector = new SelectorOptions();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description =
                    "Why the instances are out of service, in up to 200 characters that all readers see. An existing rule"
                            + " must have the same reason.")
    @Nullable
    String reason;

    @Option(names = "--take-over", description = "Also changes a rule of another account, or with another reason.")
    private boolean takesOver;

    @Option(names = "--dry-run", description = "Shows the instances, and changes nothing.")
    private boolean isDryRun;

    @Option(
            names = "--ignore-node",
            paramLabel = "NAME",
            split = ",",
            description = "Continues without this silent node. Use it only if the node serves no callers.")
    private List<String> ignoredNodes = new ArrayList<>();

    private @Nullable Duration wait;
    private final String action;

    MaintenanceChange(String action) {
        this.action = action;
    }

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "The timeout, which undoes nothing. Default: 10m, or twice the delay or stable time if that is longer.")
    void setWait(String typed) {
        wait = OptionValue.duration("wait", typed, "1s", "24h");
    }

    @Spec
    void setSpec(CommandSpec spec) {
        describeExitCodes(spec);
    }

    static void describeExitCodes(CommandSpec spec) {
        spec.usageMessage()
                .exitCodeList(UsageMessageSpec.keyValuesMap(
                        "0:it is safe to continue",
                        "1:rejected, or the wait is unfinished",
                        "2:no node responds, or an argument is wrong",
                        INCOMPLETE + ":the rule has begun or ended, but some instances have not changed"));
    }

    abstract RequestPath withOwnOptions(RequestPath query);

    /** Returns the line that follows the result. */
    Optional<String> nextStep(NodeClient node) {
        return Optional.empty();
    }

    RequestPath repetition(RequestPath first) {
        return first;
    }

    @Override
    public final int run(Console console) {
        RequestPath query = withOwnOptions(selector.addTo(new RequestPath("maintenance/" + action), console))
                .with("reason", reason)
                .withFlag("take-over", takesOver)
                .withEach("ignore-node", ignoredNodes);
        NodeClient node = at.connect(console);
        MaintenanceReport report = new MaintenanceReport(console, node.namespace());
        RepeatedRequest request = new RepeatedRequest(node, console, report);
        JsonNode answer = isDryRun ? request.preview(query) : request.await(query, repetition(query), wait);
        MaintenanceDocument result = node.as(MaintenanceDocument.class, answer);
        boolean isSafe = result.has(isDryRun ? State.PREVIEW : State.DONE);
        report.printWarnings(result);
        if (json.isWanted()) {
            console.printJson(answer);
        } else {
            report.printInstances(result);
            if (isSafe) {
                report.printResult(result);
            }
            nextStep(node).filter(any -> !isDryRun).ifPresent(console.out()::println);
        }
        if (isSafe) {
            return 0;
        }
        if (result.has(State.INCOMPLETE)) {
            console.err().println("rollcall: " + Words.printable(result.message()));
            return INCOMPLETE;
        }
        throw CommandFailedException.refused("--wait has passed, and it is not safe to continue: "
                + MaintenanceReport.summary(result) + ". Repeat the command to wait longer");
    }
}
