package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.health.CheckState.Standing;
import io.rollcall.server.registry.history.EntryHistory;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.PodHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Why callers see an instance as they do.
 *
 * @param cause the end of a sentence about the instance
 * @param next what to do about it; empty if nothing is wrong
 */
public record Diagnosis(String cause, String next) {
    private static final String PROCESS_STOPPED =
            "See whether its process runs and reaches the registry. It is listed again when it registers.";

    static final String NODE_GONE =
            "Give each client the URLs of several nodes. See which node is gone: rollcall cluster";

    /** The events that may decide the status of a listed instance. */
    private static final Set<String> STATUS_EVENTS =
            Set.of("REGISTERED", "CHANGED", "STATUS_SET", "STATUS_CLEARED", "STATUS_IGNORED", "MODE_CHANGED");

    private static final Set<String> OPERATOR_EVENTS = Set.of("VALUE_SET", "STATUS_SET", "STATUS_CLEARED");

    /**
     * Explains an instance from what at least one node knows.
     *
     * @param key with the namespace, which the recommended commands name
     */
    public static Diagnosis of(InstanceKey key, List<NodeFindings> nodes, List<PastEvent> past, Instant now) {
        List<Diagnosis> listed = nodes.stream()
                .flatMap(node -> node.facts().stream())
                // The node that keeps the lease or runs the check knows best.
                .sorted(Comparator.comparing(
                                (InstanceFacts facts) -> facts.listed().remembered())
                        .thenComparing(facts -> facts.vouchedBy().isPresent() || facts.isCheckedElsewhere()))
                .map(facts -> ofListed(key, facts, nodes, past, now))
                .toList();
        if (listed.isEmpty()) {
            return ofMissing(key, nodes.get(0), past, now);
        }
        String lacking = nodes.stream()
                .filter(node -> node.facts().isEmpty())
                .map(NodeFindings::node)
                .collect(Collectors.joining(" and "));
        return lacking.isEmpty()
                ? listed.get(0)
                : new Diagnosis(
                        "is missing at node " + lacking + ". Elsewhere, it "
                                + listed.get(0).cause(),
                        "See what is wrong between the nodes: rollcall cluster");
    }

    /** Adds why calls to an instance that is up may fail. */
    Diagnosis withDoubt(Diagnosis doubt) {
        // The page takes the end of the advice for a command.
        return new Diagnosis(cause + ". But calls may fail: " + doubt.cause, (doubt.next + " " + next).strip());
    }

    /** Explains the status of an instance that a node lists. {@code past} names the author of a set status. */
    public static Diagnosis ofListed(
            InstanceKey key, InstanceFacts facts, List<NodeFindings> nodes, List<PastEvent> past, Instant now) {
        Namespace namespace = Namespace.of(key);
        String command = (namespace.isPublic() ? " " : " --namespace " + namespace + " ")
                + Words.argument(Namespace.shown(key.app())) + " " + Words.argument(key.id());
        Optional<String> hidden = Optional.ofNullable(facts.document().hiddenBy())
                .map(origin -> "is hidden, and callers get the instances of " + Words.printable(origin) + " instead");
        if (facts.listed().held()) {
            String state = facts.listed().skipped()
                    ? "is " + ListedInstance.SKIPPED + ", because"
                    : "is still listed, although";
            // Only the home knows the time of the last renewal.
            String detail = facts.vouchedBy()
                    .map(home -> "to node " + home)
                    .orElse("for " + Words.time(facts.listed().sinceRenewal()));
            return new Diagnosis(
                    hidden.map(words -> words + ", because").orElse(state) + " it "
                            + HoldWords.of(facts.listed()).orElse("has sent no heartbeat " + detail),
                    "See whether its process runs. If it does not: rollcall cancel" + command);
        }
        String own = Words.words(facts.document().stated());
        String status = Words.words(facts.document().status());
        // Nothing else hides a living instance.
        String whyHidden = facts.document().status().equals("UP") ? ", because its pod terminates or is not ready" : "";
        String seen = hidden.map(words -> words + whyHidden + ". It is " + status)
                .orElse(
                        facts.getsCalls()
                                ? "is listed, and callers see it as up"
                                : "receives no traffic from most clients, because it is " + status);
        Optional<String> origin = Borrowed.origin(facts.listed());
        if (origin.isPresent()) {
            return new Diagnosis(
                    seen + ". It comes from " + origin.get(),
                    Origin.isPod(facts.listed().metadata())
                                    && facts.document().status().equals("DOWN")
                            ? "See in Kubernetes why it is not ready."
                            : "");
        }
        String remembered = facts.listed().remembered() ? ". It is only " + facts.whyRemembered() : "";
        List<MaintenanceRuleDocument> rules = facts.listed().maintenance();
        if (!rules.isEmpty()) {
            String cause = rules.stream()
                    .map(MaintenanceRuleDocument::describe)
                    .collect(Collectors.joining(" and the ", "it is in the ", ""));
            return new Diagnosis(
                    seen + ": " + cause
                            + facts.override()
                                    .map(set -> ", it has the override " + Words.words(set))
                                    .orElse("") + ", and the instance says " + own + remembered,
                    "End the maintenance: " + rules.get(0).offCommand());
        }
        if (facts.override().isPresent()) {
            Optional<PastEvent> set = last(past, Set.of("STATUS_SET"));
            boolean isOld = nodes.stream().anyMatch(node -> facts.isOlderThan(node.history()));
            return new Diagnosis(
                    seen + ": " + set.flatMap(PastEvent::by).orElse("an operator") + " set "
                            + Words.words(facts.override().get())
                            + set.map(event -> " " + ago(event, now)).orElse(isOld ? " before the restart" : "")
                            + ", and the instance says " + own
                            + remembered,
                    facts.override().get().equals("OUT_OF_SERVICE")
                            ? "End the drain: rollcall undrain" + command
                            : "Remove the override: rollcall override" + command + " none");
        }
        if (facts.listed().remembered()) {
            return new Diagnosis(
                    seen + remembered,
                    "A client that runs registers again with its next heartbeat. If it does not run: rollcall cancel"
                            + command);
        }
        if (facts.checkCannotRun()) {
            return new Diagnosis(
                    seen + ", but its health check " + facts.check().orElseThrow(),
                    facts.checkIs(Standing.REFUSED)
                            ? "Permit its address in the setting 'health.allow' of every node."
                            : "Correct the entry, and register it again. Until then, nothing notices if it fails.");
        }
        String weight = facts.listed().metadata().get(Destination.OPERATOR_WEIGHT);
        if (weight != null && (weight.equals("0") ? isOutOfService(facts) : isUpByWeight(facts))) {
            return new Diagnosis(
                    seen + ": an operator set its weight to " + Words.printable(weight),
                    "Remove the weight: rollcall set" + command + " --weight none");
        }
        if (!facts.document().status().equals(facts.document().stated())) {
            return new Diagnosis(
                    seen + ", although the instance says " + own,
                    "Its health check fails"
                            + facts.check().map(result -> ": " + result).orElse("") + ".");
        }
        return ofIgnoredStatus(facts, past, now, seen, command)
                .or(() -> ofNacos(facts, seen))
                .orElseGet(() -> new Diagnosis(
                        seen + ", as the instance says itself",
                        facts.document().status().equals("UP") ? "" : "See what its own health check reports."));
    }

    /** Explains a status that the last registration did not ask for. */
    private static Optional<Diagnosis> ofIgnoredStatus(
            InstanceFacts facts, List<PastEvent> past, Instant now, String seen, String command) {
        String wanted = facts.document().status().equals("UP") ? "out of service" : "up";
        return last(past, STATUS_EVENTS)
                .filter(event -> event.event().equals("STATUS_IGNORED"))
                .map(event -> new Diagnosis(
                        seen + ". It registered as " + wanted + " " + ago(event, now)
                                + ", but by Eureka's rule a new registration does not switch between up and out of service",
                        "Deregister the instance before it registers, or set its status: rollcall override" + command
                                + " " + wanted.replace(' ', '-')));
    }

    /** Nacos has no status out of service. The registry gives it to instances that are to get no traffic. */
    private static Optional<Diagnosis> ofNacos(InstanceFacts facts, String seen) {
        if (!facts.isFromNacos() || !isOutOfService(facts)) {
            return Optional.empty();
        }
        return Optional.of(
                facts.listed().metadata().getOrDefault("nacos.weight", "1").matches("0(\\.0*)?")
                        ? new Diagnosis(seen + ": its Nacos weight is 0", "Give it a weight above 0.")
                        : new Diagnosis(
                                seen + ": it is disabled in Nacos",
                                "Set enabled=true in its client, or through the Nacos API."));
    }

    private static boolean isOutOfService(InstanceFacts facts) {
        return facts.document().status().equals("OUT_OF_SERVICE");
    }

    /** Whether an operator's weight replaces a Nacos weight of 0. */
    private static boolean isUpByWeight(InstanceFacts facts) {
        return facts.document().status().equals("UP")
                && facts.document().stated().equals("OUT_OF_SERVICE");
    }

    private static Optional<PastEvent> last(List<PastEvent> past, Set<String> events) {
        return past.stream().filter(each -> events.contains(each.event())).reduce((first, second) -> second);
    }

    private static String ago(PastEvent event, Instant now) {
        return Words.time(Duration.between(event.at(), now)) + " ago";
    }

    /** Explains why no node lists an instance. */
    private static Diagnosis ofMissing(InstanceKey key, NodeFindings node, List<PastEvent> past, Instant now) {
        List<StoredName> elsewhere = node.elsewhere();
        if (past.isEmpty() && !elsewhere.isEmpty()) {
            return new Diagnosis(
                    "is not registered here, but " + OtherPlaces.describe(StoredName.of(key), elsewhere),
                    "Callers find only instances of their own namespace and group. To see it: rollcall why "
                            + OtherPlaces.arguments(StoredName.of(key), elsewhere.get(0)) + " "
                            + Words.argument(key.id()));
        }
        if (past.isEmpty()) {
            return new Diagnosis(
                    "is not registered, and no node remembers it", "Check the name: " + Words.ended(node.unknown()));
        }
        // A node that has not yet learned of a removal still accepts an operator's changes, and may hold the instance.
        PastEvent last = past.stream()
                .reduce((known, later) ->
                        OPERATOR_EVENTS.contains(later.event()) || EventType.isSeenByEachNode(later.event())
                                ? known
                                : later)
                .orElseThrow();
        if (PodHistory.isOfPod(last.says())) {
            return new Diagnosis(
                    "is not listed. Its last change was " + ago(last, now) + ": it " + last.says(),
                    "Look at the pod and its Service in Kubernetes.");
        }
        String next = switch (last.event()) {
            case "CANCELLED" ->
                last.says().startsWith(EntryHistory.REMOVED)
                        ? "A persistent entry does not return by itself. If you still need it, add it again."
                        : "Clients deregister their instance when they stop. It is listed again when its client registers.";
            case "REFUSED" -> afterRefusal(last.limit(), Namespace.of(key));
            case "ADDRESS_REFUSED" ->
                "Give its client an address in these networks, with eureka.instance.ip-address and"
                        + " prefer-ip-address, or spring.cloud.nacos.discovery.ip. If the address is right, add its"
                        + " network to addresses.allow at every node.";
            case "HIDDEN", "ORPHANED" -> NODE_GONE;
            default -> PROCESS_STOPPED;
        };
        // Stages often use the same ids, so what happened here comes first.
        String namesake = elsewhere.isEmpty()
                ? ""
                : ". An instance with this id is " + OtherPlaces.describe(StoredName.of(key), elsewhere);
        String state = last.event().equals("HIDDEN") ? "is hidden. " : "is not registered. ";
        return new Diagnosis(state + ago(last, now) + ", it " + last.withAuthor() + namesake, next);
    }

    private static String afterRefusal(String limit, Namespace namespace) {
        String orFind = " at every node, or find the application with too many instances: rollcall ls";
        String inNamespace = namespace.isPublic() ? "" : " --namespace " + namespace;
        return switch (limit) {
            case "INSTANCES" -> "Raise limits.instances" + orFind;
            case "NAMESPACE_INSTANCES" -> "Raise limits.instances-per-namespace" + orFind + inNamespace;
            case "NAMESPACE_HEAP" ->
                "The last tenth is reserved for small instances of smaller"
                        + " namespaces. Raise -Xmx in ROLLCALL_JAVA_OPTS" + orFind + inNamespace;
            case "NAMESPACES" -> "Use an existing namespace, or remove all instances of an unused one.";
            case "HEAP" -> "Raise -Xmx in ROLLCALL_JAVA_OPTS" + orFind;
            default -> "See its client's log: the 503 response names the limit.";
        };
    }
}
