package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall drain}: takes an instance out of service, and waits until the clients that watch know it. */
public record DrainCommand() implements Command {
    private static final Key<Duration> WAIT =
            Key.duration("wait", "30s", "1s", "10m", "How long to wait for clients that do not know yet.");

    /** Each request waits at the node for a second, so that progress can be shown. */
    private static final String REQUEST = "/drain?wait=1s";

    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command(
                "drain", "Takes an instance out of service, and ends when all watching clients know it.");
        return InstanceClient.addOptions(spec).addOption(Options.duration(WAIT));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        Duration wait = Options.read(parsed, WAIT);
        boolean json = parsed.hasMatchedOption(NodeClient.JSON);
        InstanceClient instance = InstanceClient.of(parsed, NodeClient.TIMEOUT);
        long start = console.nanos().getAsLong();
        JsonNode report = instance.ask("POST", REQUEST);
        while (!report.path("complete").asBoolean() && console.since(start).compareTo(wait) < 0) {
            if (!json) {
                console.err().println("Waiting: " + missing(report));
            }
            report = instance.ask("POST", REQUEST);
        }
        if (!report.path("complete").asBoolean()) {
            throw CommandFailedException.refused(instance.name() + " is out of service, but not all clients know: "
                    + missing(report) + ". Drain it again to wait longer");
        }
        if (json) {
            console.out().println(report.toPrettyString());
            return 0;
        }
        console.out()
                .println(instance.name() + " is out of service. Clients that watch, and know it: "
                        + report.path("watchers").asInt() + ".");
        if (report.path("pollers").asInt() > 0) {
            console.out()
                    .println("Others ask from time to time. Wait another "
                            + PrintedText.time(Duration.ofMillis(
                                    report.path("slowestPollMillis").asLong() + 999))
                            + " before you stop it.");
        }
        return 0;
    }

    private static String missing(JsonNode report) {
        List<String> missing = new ArrayList<>();
        int behind = report.path("behind").asInt();
        if (behind > 0) {
            missing.add(behind + " of " + (behind + report.path("watchers").asInt()) + " watching clients");
        }
        for (JsonNode node : report.path("nodes")) {
            String state = node.path("state").asText();
            if (state.equals("BEHIND") || state.equals("UNANSWERED")) {
                missing.add("node " + PrintedText.printable(node.path("name").asText())
                        + (state.equals("BEHIND") ? " lacks the change" : " does not answer"));
            }
        }
        return missing.isEmpty() ? "some clients" : String.join(", ", missing);
    }
}
