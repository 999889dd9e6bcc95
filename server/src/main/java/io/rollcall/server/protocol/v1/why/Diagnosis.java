package io.rollcall.server.protocol.v1.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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

    /**
     * Explains an instance from what at least one node knows.
     *
     * @param key with the namespace, which the recommended commands name
     */
    public static Diagnosis of(InstanceKey key, List<NodeFindings> nodes, List<PastEvent> past, Instant now) {
        List<Diagnosis> listed = nodes.stream()
                .flatMap(node -> node.facts().stream())
                // The node that keeps the lease knows best.
                .sorted(Comparator.comparing(facts -> facts.vouchedBy().isPresent()))
                .map(facts -> ofListed(key, facts, past, now))
                .toList();
        if (listed.isEmpty()) {
            return ofGone(past, nodes.get(0).unknown(), now);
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

    /** Explains the status of an instance that a node lists. {@code past} names the author of a set status. */
    public static Diagnosis ofListed(InstanceKey key, InstanceFacts facts, List<PastEvent> past, Instant now) {
        Namespace namespace = Namespace.of(key);
        String command = (namespace.isPublic() ? " " : " --namespace " + namespace + " ")
                + Words.argument(Namespace.shown(key.app())) + " " + Words.argument(key.id());
        if (facts.listed().held()) {
            return new Diagnosis(
                    "is still listed, although it has not renewed for "
                            + Words.time(facts.listed().sinceRenewal()),
                    "See whether its process runs. If it does not: rollcall cancel" + command);
        }
        String own = Words.words(facts.document().stated());
        String seen = facts.document().status().equals("UP")
                ? "is listed, and callers see it as up"
                : "is listed, but most clients leave it out, because it is "
                        + Words.words(facts.document().status());
        if (facts.override().isPresent()) {
            Optional<PastEvent> set = last(past, "STATUS_SET");
            return new Diagnosis(
                    seen + ": " + set.flatMap(PastEvent::by).orElse("an operator") + " set "
                            + Words.words(facts.override().get())
                            + set.map(event -> " " + ago(event, now)).orElse("") + ", and the instance says " + own,
                    "Remove what was set: rollcall override" + command + " none");
        }
        if (!facts.document().status().equals(facts.document().stated())) {
            return new Diagnosis(
                    seen + ", although the instance says " + own,
                    "See why the health check of the registry fails: rollcall get" + command);
        }
        return new Diagnosis(
                seen + ", as the instance says itself",
                facts.document().status().equals("UP") ? "" : "See what its own health check reports.");
    }

    private static Optional<PastEvent> last(List<PastEvent> past, String event) {
        return past.stream().filter(each -> each.event().equals(event)).reduce((first, second) -> second);
    }

    private static String ago(PastEvent event, Instant now) {
        return Words.time(Duration.between(event.at(), now)) + " ago";
    }

    /**
     * Explains why no node lists an instance.
     *
     * @param unknown says that the instance is not known, with a name that was probably meant
     */
    private static Diagnosis ofGone(List<PastEvent> past, String unknown, Instant now) {
        if (past.isEmpty()) {
            return new Diagnosis("is not registered, and no node remembers it", "Check the name: " + unknown + ".");
        }
        PastEvent last = past.get(past.size() - 1);
        String next =
                switch (last.event()) {
                    case "CANCELLED" ->
                        "It is listed again when its client registers. A client that ends cancels its instance.";
                    case "REFUSED" ->
                        "Raise limits.instances at every node, or find the application with too many instances: rollcall ls";
                    case "HIDDEN", "ORPHANED" ->
                        "See which node is gone: rollcall cluster. Give its client the URLs of several nodes.";
                    default -> PROCESS_STOPPED;
                };
        return new Diagnosis("is not registered. " + ago(last, now) + ", it " + last.withAuthor(), next);
    }
}
