package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.DrainDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "drain", description = "Takes an instance out of service, and ends when all watching clients know it.")
public final class DrainCommand extends InstanceCommand {
    /** Each request waits at the node for a second, so that progress can be shown. */
    private static final String REQUEST = "/drain?wait=1s";

    private Duration wait = Duration.ofSeconds(30);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for clients that do not know yet. Default 30s.")
    void setWait(String typed) {
        wait = OptionValue.duration("wait", typed, "1s", "10m");
    }

    @Override
    public int run(Console console) {
        InstanceClient instance = connect(console);
        long start = console.nanos().getAsLong();
        JsonNode answer = instance.ask("POST", REQUEST);
        DrainDocument report = instance.node().as(DrainDocument.class, answer);
        while (!report.complete() && console.since(start).compareTo(wait) < 0) {
            if (!json.isWanted()) {
                console.err().println("Waiting: " + missing(report));
            }
            answer = instance.ask("POST", REQUEST);
            report = instance.node().as(DrainDocument.class, answer);
        }
        if (!report.complete()) {
            throw CommandFailedException.refused(
                    instance.name() + " is out of service, but not all clients know: " + missing(report)
                            + ". Drain it again to wait longer, or put it back: " + at.suggest("undrain", instance));
        }
        if (json.isWanted()) {
            console.printJson(answer);
            return 0;
        }
        console.out()
                .println(instance.name() + " is out of service. Watchers that know of the drain: " + report.confirmed()
                        + ".");
        int sent = report.watchers() - report.confirmed();
        if (sent > 0) {
            console.out().println("Watchers that were sent the drain, and do not confirm: " + sent + ".");
        }
        if (report.pollers() > 0) {
            console.out()
                    .println("Others ask from time to time. Wait another "
                            + Words.time(Duration.ofMillis(report.slowestPollMillis() + 999))
                            + " before you stop it.");
        }
        console.out().println("To put it back: " + at.suggest("undrain", instance));
        return 0;
    }

    private static String missing(DrainDocument report) {
        List<String> missing = new ArrayList<>();
        int behind = report.behind();
        if (behind > 0) {
            missing.add(behind + " of " + (behind + report.watchers()) + " watching clients");
        }
        for (DrainDocument.Node node : report.nodes()) {
            String state = node.state();
            if (state.equals("BEHIND") || (state.equals("UNANSWERED") && !node.dead())) {
                missing.add("node " + Words.printable(node.name())
                        + (state.equals("BEHIND") ? " lacks the change" : " does not answer"));
            }
        }
        return missing.isEmpty() ? "some clients" : String.join(", ", missing);
    }
}
