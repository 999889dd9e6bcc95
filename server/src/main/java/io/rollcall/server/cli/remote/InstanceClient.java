package io.rollcall.server.cli.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.compose.Origin;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests about the instance that the arguments {@code APP ID} name. */
public record InstanceClient(NodeClient node, InstanceKey key) {
    /** Checks the names, because a wrong one would change the path of a request. */
    public static InstanceKey key(String app, String id) {
        try {
            return new InstanceKey(app, id).requireAddressable();
        } catch (InvalidInstanceException wrong) {
            throw new CommandFailedException("no instance can have this name: " + wrong.getMessage());
        }
    }

    public boolean isKnown() {
        return node.find("GET", path()).isPresent();
    }

    /** Explains that no command can change the instance, if it is a pod. */
    public Optional<CommandFailedException> refusalOfPod(InstanceDocument document) {
        return document.instance().path("metadata").has(Destination.KUBERNETES)
                ? Optional.of(CommandFailedException.refused(name() + " " + Origin.POD_ADVICE))
                : Optional.empty();
    }

    public String path() {
        return "instances/" + NodeClient.path(key.app(), key.id());
    }

    /** Returns the name of an application in upper case, after the same check. */
    public static String app(String name) {
        return key(name, "any").app();
    }

    /**
     * Sends a request about the instance.
     *
     * @param more what follows the instance in the path; may be empty
     * @throws CommandFailedException if it is refused, or the instance is not known
     */
    public JsonNode ask(String method, String more) {
        return node.find(method, path() + more).orElseThrow(() -> new KnownNames(node).unknownInstance(key));
    }

    public InstanceDocument document() {
        return node.as(InstanceDocument.class, ask("GET", ""));
    }

    /** Removes the override at once. Without a status, the instance would be unknown until it registers again. */
    public void clearOverride(String status) {
        node.askEureka(
                "DELETE", "apps/" + NodeClient.path(key.app(), key.id()) + "/status?value=" + NodeClient.path(status));
    }

    /** The name of the instance in messages. */
    public String name() {
        return Words.printable(key.app() + " " + key.id());
    }

    /** Asks for the instance's document and for its row in the list of its application. Fails if it is not known. */
    public InstanceFacts facts() {
        InstanceDocument document = document();
        return row().map(listed -> new InstanceFacts(document, listed))
                .orElseThrow(() -> new KnownNames(node).unknownInstance(key));
    }

    /** Prefers an own instance that a fallback hides. Release 8 ignores the parameter, and sends all instances. */
    private Optional<ListedInstance> row() {
        return node
                .find("GET", NodeClient.path("applications", key.app()) + "?id=" + NodeClient.path(key.id()))
                .stream()
                .map(found -> node.as(ApplicationDocument.class, found))
                .flatMap(found -> Stream.concat(found.unlisted().stream(), found.instances().stream()))
                .filter(listed -> listed.id().equals(key.id()))
                .findFirst();
    }

    /** Same as {@link #facts}, with the last result of a health check that another node runs. */
    public InstanceFacts factsWithCheck() {
        InstanceFacts facts = facts();
        if (!facts.isCheckedElsewhere()) {
            return facts;
        }
        String query = "?app=" + NodeClient.path(key.app()) + "&id=" + NodeClient.path(key.id());
        return node.findOfPage("page/story" + query, Story.class)
                .map(Story::check)
                .map(check -> new InstanceFacts(facts.document().with(check), facts.listed()))
                .orElse(facts);
    }

    /** Returns the maintenance rules that cover the instance. */
    public MaintenanceNotes maintenance() {
        MaintenanceNotes all = MaintenanceNotes.of(node);
        if (all.rules().isEmpty()) {
            return all;
        }
        return all.filter(MaintenanceNotes.covering(node
                .findDetail(
                        NodeClient.path("applications", key.app()) + "?own=true&id=" + NodeClient.path(key.id()),
                        ApplicationDocument.class)
                .stream()
                .flatMap(found -> found.instances().stream())
                .filter(listed -> listed.id().equals(key.id()))
                .toList()));
    }

    /** A part of the page's document of an instance, for which the node asks its peers. */
    record Story(InstanceDocument.@Nullable HealthCheck check) {}
}
