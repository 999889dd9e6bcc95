package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.api.ValuesDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.logging.Words;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "set",
        description = "Overrides the registered weight or metadata of instances, or removes such a value.")
public final class SetCommand extends NodeCommand {

    @Parameters(index = "0", paramLabel = "APP", description = "Name of the application, in any letter case.")
    private String app = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "ID of one instance.")
    private @Nullable String id;

    @Option(
            names = "--where",
            paramLabel = "NAME=VALUE",
            description = "Changes the registered instances with this host, zone or metadata value. Repeatable.")
    private List<String> where = new ArrayList<>();

    @Option(names = "--all", description = "Changes all registered instances of the application.")
    private boolean all;

    @Option(
            names = "--weight",
            paramLabel = "NUMBER",
            description = "From 0 to 10000; none restores the registered weight.")
    private @Nullable String weight;

    @Option(names = "--metadata", paramLabel = "KEY=VALUE", description = "Sets a metadata entry. Repeatable.")
    private List<String> metadata = new ArrayList<>();

    @Option(
            names = "--unset",
            paramLabel = "KEY",
            description = "Removes a value of --metadata, but never registered metadata. Repeatable.")
    private List<String> unset = new ArrayList<>();

    @Override
    public int run(Console console) {
        String name = InstanceClient.app(app);
        String path = "applications/" + NodeClient.path(name) + "/values" + selection();
        byte[] patch = patch(console).toString().getBytes(StandardCharsets.UTF_8);
        MetadataOption.warnOfLists("--where", where, console);
        unset.stream()
                .filter(key -> key.contains(","))
                .forEach(key -> console.warn("--unset takes '" + key + "' as one key; repeat the option for each key"));
        NodeClient node = at.connect(console);
        JsonNode answer = node.ask("PATCH", path, patch);
        // The node has accepted the weight, so it is a number.
        if (weight != null && !removesWeight() && Double.parseDouble(weight.strip()) == 0) {
            new DeploymentWarnings(console).ifNoneLives(node, name);
        }
        if (json.isWanted()) {
            console.printJson(answer);
            return 0;
        }
        ValuesDocument result = node.as(ValuesDocument.class, answer);
        result.changed().forEach(each -> console.out().println(Words.printable(name + " " + each + ": " + summary())));
        result.unchanged().forEach(each -> console.out().println(Words.printable(name + " " + each + ": unchanged")));
        return 0;
    }

    private String selection() {
        if (all == (id != null || !where.isEmpty())) {
            throw new CommandFailedException("name the instances by ID or --where, or else give --all");
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (id != null) {
            query.add("id=" + NodeClient.path(id));
        }
        where.forEach(condition -> query.add("where=" + NodeClient.path(condition)));
        return query.toString();
    }

    private ObjectNode patch(Console console) {
        if (weight == null && metadata.isEmpty() && unset.isEmpty()) {
            throw new CommandFailedException("nothing to set; give --weight, --metadata or --unset");
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        if (weight != null) {
            patch.put("weight", removesWeight() ? null : weight.strip());
        }
        ObjectNode pairs = patch.putObject("metadata");
        unset.forEach(pairs::putNull);
        MetadataOption.parse(metadata, console).forEach(pairs::put);
        return patch;
    }

    private boolean removesWeight() {
        return weight != null && weight.strip().equalsIgnoreCase("none");
    }

    private String summary() {
        List<String> parts = new ArrayList<>(metadata);
        if (weight != null) {
            parts.add(0, removesWeight() ? "no set weight" : "weight " + weight.strip());
        }
        unset.forEach(key -> parts.add("no set " + key));
        return String.join(", ", parts);
    }
}
