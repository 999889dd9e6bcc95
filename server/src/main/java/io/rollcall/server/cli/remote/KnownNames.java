package io.rollcall.server.cli.remote;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.NamespacesDocument;
import io.rollcall.server.api.OutageDocument;
import io.rollcall.server.api.OverviewDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.diagnosis.why.OtherPlaces;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.NearNames;
import io.rollcall.server.platform.logging.Words;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains that a node does not know a name, with the name or the namespace that was probably meant. */
public record KnownNames(NodeClient node) {
    /** Each namespace costs a request. */
    private static final int MOST_SEARCHED_NAMESPACES = 200;

    private static final Set<String> REMOVALS = Set.of("CANCELLED", "EXPIRED", "ORPHANED", "DROPPED", "HIDDEN");

    public CommandFailedException unknownApplication(String app) {
        Optional<String> elsewhere = whereElse(app);
        if (elsewhere.isPresent()) {
            return CommandFailedException.refused(
                    Words.printable(app) + " is not registered here; it is " + elsewhere.get());
        }
        Optional<String> remembered = whereRemembered(app);
        if (remembered.isPresent()) {
            return CommandFailedException.refused(
                    Words.printable(app) + " is not registered here; it has recent changes " + remembered.get());
        }
        return unknown(
                "no instance of " + app + " is registered",
                app,
                applications(node),
                "rollcall ls" + node.namespaceOption() + " lists the applications");
    }

    /** Returns a phrase that names the other namespaces and groups with this application, and a command to see one. */
    public Optional<String> whereElse(String app) {
        StoredName wanted = StoredName.of(node.namespace(), app);
        return Optional.of(otherPlaces(wanted))
                .filter(found -> !found.isEmpty())
                .map(found -> OtherPlaces.describe(wanted, found) + ": rollcall ls "
                        + OtherPlaces.arguments(wanted, found.get(0)));
    }

    /** Like {@link #whereElse}, but searches the node's history, which also has applications without instances. */
    public Optional<String> whereRemembered(String app) {
        StoredName wanted = StoredName.of(node.namespace(), app);
        List<StoredName> found;
        try {
            found =
                    node
                            .get(NodeClient.path("applications", app, "outage"), OutageDocument.class)
                            .rememberedIn()
                            .stream()
                            .map(place -> StoredName.of(new Namespace(place.namespace()), place.app()))
                            .toList();
        } catch (CommandFailedException unansweredOrInvalidName) {
            return Optional.empty();
        }
        return found.stream()
                .findFirst()
                .map(first ->
                        OtherPlaces.describe(wanted, found) + ": rollcall why " + OtherPlaces.arguments(wanted, first));
    }

    /** Returns the applications in other namespaces and groups that have this instance. */
    public List<StoredName> otherPlaces(InstanceKey key) {
        return otherPlaces(StoredName.of(node.namespace(), key.app())).stream()
                .filter(app -> new InstanceClient(
                                node.switchedTo(app.namespace()), new InstanceKey(app.shown(), key.id()))
                        .isKnown())
                .toList();
    }

    private List<StoredName> otherPlaces(StoredName wanted) {
        return namespaces().stream()
                .limit(MOST_SEARCHED_NAMESPACES)
                .flatMap(namespace ->
                        applications(node.switchedTo(namespace)).stream().map(app -> StoredName.of(namespace, app)))
                .filter(app -> OtherPlaces.isElsewhere(wanted, app))
                .toList();
    }

    /** Returns the namespaces that have instances and that the client may read. */
    public List<Namespace> namespaces() {
        try {
            return node.get("namespaces", NamespacesDocument.class).namespaces().stream()
                    .filter(listed -> listed.instances() > 0)
                    .map(listed -> new Namespace(listed.name()))
                    .toList();
        } catch (CommandFailedException unanswered) {
            return List.of();
        }
    }

    private static List<String> applications(NodeClient node) {
        return node.get("applications", OverviewDocument.class).applications().stream()
                .map(OverviewDocument.Application::name)
                .toList();
    }

    /** Explains that an instance is not known, or not even its application. */
    public CommandFailedException unknownInstance(InstanceKey key) {
        InstanceClient instance = new InstanceClient(node, key);
        return node.findDetail(instance.path(), InstanceDocument.class)
                .flatMap(instance::refusalOfPod)
                .orElseGet(() -> notRegistered(key));
    }

    private CommandFailedException notRegistered(InstanceKey key) {
        StoredName wanted = StoredName.of(node.namespace(), key.app());
        List<StoredName> found = otherPlaces(key);
        if (!found.isEmpty()) {
            return CommandFailedException.refused(Words.printable(key.app() + " " + key.id())
                    + " is not registered here; it is " + OtherPlaces.describe(wanted, found) + ": rollcall get "
                    + OtherPlaces.arguments(wanted, found.get(0)) + " " + Words.argument(key.id()));
        }
        return gone(key).orElseGet(() -> neverKnown(key));
    }

    /** Says when an instance has gone. A similar id would name another instance, which the user must not change. */
    private Optional<CommandFailedException> gone(InstanceKey key) {
        InstanceClient instance = new InstanceClient(node, key);
        return node.findDetail(instance.path() + "/history", HistoryDocument.class).stream()
                .flatMap(history -> history.events().stream())
                .filter(event -> REMOVALS.contains(event.event()))
                .reduce((earlier, later) -> later)
                .map(last -> CommandFailedException.refused(instance.name() + " has gone: at "
                        + Instant.parse(last.at()).truncatedTo(ChronoUnit.SECONDS) + ", it "
                        + Words.printable(last.says())));
    }

    private CommandFailedException neverKnown(InstanceKey key) {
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
