package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Options;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall ls}: lists applications, or the instances of one. */
public record ListCommand() implements Command {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = Options.command("ls", "Lists all applications, or the instances of one.")
                .aliases("list");
        return NodeClient.addOptions(spec)
                .addPositional(Options.optionalArgument(0, "APP", "Name of an application, in any letter case."));
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        NodeClient node = NodeClient.of(parsed, NodeClient.TIMEOUT);
        boolean all = !parsed.hasMatchedPositional(0);
        JsonNode found = all
                ? node.ask("GET", "applications")
                : new KnownNames(node).application(InstanceClient.app(parsed.matchedPositionalValue(0, "")));
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            console.out().println(found.toPrettyString());
        } else if (!all) {
            instances(found.path("instances")).print(console.out());
        } else if (found.path("applications").isEmpty()) {
            console.out().println("No instance is registered.");
        } else {
            applications(found.path("applications")).print(console.out());
        }
        return 0;
    }

    private static TextTable applications(JsonNode applications) {
        TextTable table = new TextTable("APPLICATION", "INSTANCES", "STATUS");
        for (JsonNode application : sorted(applications, "name")) {
            int instances = 0;
            List<String> statuses = new ArrayList<>();
            for (var status : application.path("statuses").properties()) {
                instances += status.getValue().asInt();
                statuses.add(status.getValue().asInt() + " " + PrintedText.words(status.getKey()));
            }
            table.add(
                    PrintedText.of(application.path("name").asText()),
                    PrintedText.of(Integer.toString(instances)),
                    PrintedText.of(String.join(", ", statuses)));
        }
        return table;
    }

    private static TextTable instances(JsonNode instances) {
        TextTable table = new TextTable("INSTANCE", "STATUS", "ADDRESS", "RENEWED");
        for (JsonNode instance : sorted(instances, "id")) {
            table.add(
                    PrintedText.of(instance.path("id").asText()),
                    PrintedText.status(instance.path("status").asText()),
                    PrintedText.of(address(instance)),
                    PrintedText.of(renewed(instance)));
        }
        return table;
    }

    private static List<JsonNode> sorted(JsonNode objects, String field) {
        List<JsonNode> sorted = new ArrayList<>();
        objects.forEach(sorted::add);
        sorted.sort(Comparator.comparing(object -> object.path(field).asText()));
        return sorted;
    }

    private static String address(JsonNode instance) {
        JsonNode port = instance.path("port").isNull() ? instance.path("securePort") : instance.path("port");
        String host = instance.path("ipAddr").asText();
        return port.isNull() ? host : HostAndPort.join(host, port.asInt());
    }

    private static String renewed(JsonNode instance) {
        if (instance.path("mode").asText().equals("persistent")) {
            return "persistent";
        }
        if (instance.path("vouchedBy").isTextual() && !instance.path("held").asBoolean()) {
            return "at node " + instance.path("vouchedBy").asText();
        }
        return PrintedText.time(
                        Duration.ofSeconds(instance.path("renewedSecondsAgo").asLong()))
                + (instance.path("held").asBoolean() ? " ago, held" : " ago");
    }
}
