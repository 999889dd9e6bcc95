package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.api.DrainDocument;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.InstanceClient;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "drain",
        description = {
            "Takes an instance out of service, and waits until all watchers have the change.",
            "Before you stop the instance, wait for the printed time, which covers callers that poll. After a "
                    + "timeout, the instance stays drained. For deployments, use maintenance on. For a host, use "
                    + "maintenance on --host."
        })
public final class DrainCommand extends InstanceCommand {
    /** Longest wait of one request at the node. It leaves room below the time-out of the request. */
    private static final long MAX_REQUEST_SECONDS = 16;

    private Duration wait = Duration.ofSeconds(30);

    @Option(names = "--wait", paramLabel = "TIME", description = "How long to wait for the watchers. Default: 30s.")
    void setWait(String typed) {
        wait = OptionValue.duration("wait", typed, "1s", "10m");
    }

    @Override
    public int run(Console console) {
        InstanceClient instance = connect(console);
        long start = console.nanos().getAsLong();
        long seconds = 1;
        JsonNode answer = instance.ask("POST", "/drain?wait=" + seconds + "s");
        DrainReport report = report(instance, answer);
        while (!report.isComplete() && console.since(start).compareTo(wait) < 0) {
            if (!json.isWanted()) {
                console.err().println("Waiting: " + report.missing());
            }
            // Each request checks all watchers anew, so a slow link needs a longer one. Short ones show progress.
            long left = Math.max(1, wait.minus(console.since(start)).toSeconds());
            seconds = Math.min(Math.min(2 * seconds, MAX_REQUEST_SECONDS), left);
            answer = instance.ask("POST", "/drain?wait=" + seconds + "s");
            report = report(instance, answer);
        }
        if (json.isWanted()) {
            console.printJson(answer);
        }
        if (!report.isComplete()) {
            throw CommandFailedException.refused(
                    instance.name() + " is out of service, but not all clients know: " + report.missing()
                            + ". Drain it again to wait longer, or put it back: " + at.suggest("undrain", instance));
        }
        new DeploymentWarnings(console)
                .ifNoneLives(instance.node(), instance.key().app());
        if (json.isWanted()) {
            return 0;
        }
        boolean isHeld = instance.node()
                .findDetail(instance.path(), InstanceDocument.class)
                .map(InstanceDocument::holdReason)
                .isPresent();
        console.out()
                .println(instance.name() + " is out of service. "
                        + String.join(System.lineSeparator(), report.lines(isHeld)));
        console.out().println("To put it back: " + at.suggest("undrain", instance));
        return 0;
    }

    private static DrainReport report(InstanceClient instance, JsonNode answer) {
        return new DrainReport(instance.node().as(DrainDocument.class, answer));
    }
}
