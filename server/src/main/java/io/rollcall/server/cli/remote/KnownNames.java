package io.rollcall.server.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.config.NearNames;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.ApplicationDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import io.rollcall.server.protocol.v1.document.OverviewDocument;
import java.util.List;
import java.util.Optional;

/** Explains that a node does not know a name, with the one that was probably meant. */
public record KnownNames(NodeClient node) {
    /** Returns an {@link ApplicationDocument} as the node has sent it. */
    public JsonNode application(String app) {
        return node.find("GET", "applications/" + NodeClient.path(app)).orElseThrow(() -> unknownApplication(app));
    }

    public CommandFailedException unknownApplication(String app) {
        List<String> known = node.get("applications", OverviewDocument.class).applications().stream()
                .map(OverviewDocument.Application::name)
                .toList();
        return unknown(
                "no instance of " + app + " is registered",
                app,
                known,
                "rollcall ls" + node.namespaceOption() + " lists what is");
    }

    /** Explains that an instance is not known, or not even its application. */
    public CommandFailedException unknownInstance(InstanceKey key) {
        return node.find("GET", "applications/" + NodeClient.path(key.app()))
                .map(application -> unknown(
                        key.app() + " has no instance " + key.id(),
                        key.id(),
                        node.as(ApplicationDocument.class, application).instances().stream()
                                .map(ListedInstance::id)
                                .toList(),
                        "rollcall ls " + Words.argument(key.app()) + node.namespaceOption()
                                + " lists those that it has"))
                .orElseGet(() -> unknownApplication(key.app()));
    }

    private static CommandFailedException unknown(String problem, String typed, List<String> names, String next) {
        Optional<String> meant = NearNames.nearest(typed, names);
        return CommandFailedException.refused(Words.printable(
                problem + meant.map(name -> "; did you mean " + name + "?").orElse("; " + next)));
    }
}
