package io.rollcall.server.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.platform.config.NearNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains that a node does not know a name, with the one that was probably meant. */
public record KnownNames(NodeClient node) {
    /** Returns an application with its instances. */
    public JsonNode application(String app) {
        return node.find("GET", "applications/" + NodeClient.path(app)).orElseThrow(() -> unknownApplication(app));
    }

    public CommandFailedException unknownApplication(String app) {
        JsonNode known = node.ask("GET", "applications").path("applications");
        return unknown(
                "no instance of " + app + " is registered", app, names(known, "name"), "rollcall ls lists what is");
    }

    /** Explains that an instance is not known, or not even its application. */
    public CommandFailedException unknownInstance(InstanceKey key) {
        return node.find("GET", "applications/" + NodeClient.path(key.app()))
                .map(application -> unknown(
                        key.app() + " has no instance " + key.id(),
                        key.id(),
                        names(application.path("instances"), "id"),
                        "rollcall ls " + PrintedText.argument(key.app()) + " lists those that it has"))
                .orElseGet(() -> unknownApplication(key.app()));
    }

    private static CommandFailedException unknown(String problem, String typed, List<String> names, String next) {
        Optional<String> meant = names.isEmpty() ? Optional.empty() : NearNames.nearest(typed, names);
        return CommandFailedException.refused(PrintedText.printable(
                problem + meant.map(name -> "; did you mean " + name + "?").orElse("; " + next)));
    }

    private static List<String> names(JsonNode objects, String field) {
        List<String> names = new ArrayList<>();
        objects.forEach(object -> names.add(object.path(field).asText()));
        return names;
    }
}
