package io.rollcall.server.cli.doctor;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.NamespacesDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.migration.ListingReader;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.logging.Words;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds instances whose presence, status, weight or address stays different between nodes. It reads the lists of a
 * namespace only if the nodes do not all report the same digest.
 *
 * <p>The lists of a busy cluster always differ, because they are read one after the other. So a difference counts only
 * if no node changes that instance during all pauses. Borrowed instances and copies of remotes never count, because each
 * node reads its remotes on its own.
 *
 * @param nodes the ready nodes, by name
 */
record ListCheck(SortedMap<String, NodeClient> nodes, Consumer<Duration> sleep) implements Check {
    /** The sum is the time of three digest rounds. Most differences end within the first pause. */
    private static final List<Integer> PAUSE_SECONDS = List.of(1, 4, 10);

    private static final int MOST_EXAMPLES = 3;
    private static final int MOST_NAMESPACES = 10;

    /** What callers get of an instance, and when the node last changed it, in milliseconds by its clock. */
    private record Seen(String text, long changedAt) {
        static Seen of(RegisteredInstance listed) {
            Instance instance = listed.instance();
            double weight = Destination.weightOf(instance.metadata());
            Port port = instance.securePort().enabled() ? instance.securePort() : instance.port();
            return new Seen(
                    instance.status() + " (" + Excerpt.of(instance.ipAddr()) + ":" + port.number() + ", weight "
                            + BigDecimal.valueOf(weight).stripTrailingZeros().toPlainString() + ")",
                    listed.registration().lastUpdatedAt());
        }
    }

    /** The differing instances of a namespace, each with the nodes that list it. */
    private record Differences(Namespace namespace, SortedMap<InstanceKey, Map<String, Seen>> instances) {}

    @Override
    public List<Finding> run() {
        if (nodes.size() < 2) {
            return List.of();
        }
        try {
            return report(lastingDifferences());
        } catch (CommandFailedException unread) {
            return List.of(Finding.note("The lists were not compared: " + unread.getMessage()));
        }
    }

    private List<Differences> lastingDifferences() {
        Map<NamespacesDocument.Listed, Long> agreeing = nodes.values().stream()
                .flatMap(node -> node.get("namespaces?digest=true", NamespacesDocument.class).namespaces().stream())
                .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
        List<Differences> found = agreeing.entrySet().stream()
                .filter(each -> each.getKey().digest() == null || each.getValue() < nodes.size())
                .map(each -> each.getKey().name())
                .filter(Namespace::isName)
                .distinct()
                .sorted()
                .map(name -> compare(new Namespace(name)))
                .filter(each -> !each.instances.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        for (int seconds : PAUSE_SECONDS) {
            if (found.isEmpty()) {
                break;
            }
            sleep.accept(Duration.ofSeconds(seconds));
            found.forEach(each -> each.instances
                    .entrySet()
                    .retainAll(compare(each.namespace).instances.entrySet()));
            found.removeIf(each -> each.instances.isEmpty());
        }
        return found;
    }

    private Differences compare(Namespace namespace) {
        SortedMap<InstanceKey, Map<String, Seen>> instances = new TreeMap<>();
        nodes.forEach((name, node) -> new ListingReader(node.http())
                .inspect(node.switchedTo(namespace).addresses().get(0))
                .instances()
                .forEach(listed -> instances
                        .computeIfAbsent(listed.key(), key -> new HashMap<>())
                        .put(name, Seen.of(listed))));
        instances.values().removeIf(seen -> nodesByText(seen).size() == 1);
        return new Differences(namespace, instances);
    }

    private Map<String, List<String>> nodesByText(Map<String, Seen> seen) {
        return nodes.keySet().stream()
                .collect(Collectors.groupingBy(
                        name -> seen.getOrDefault(name, new Seen("missing", 0)).text,
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private List<Finding> report(List<Differences> lasting) {
        if (lasting.isEmpty()) {
            return List.of(Finding.ok("The lists of " + nodes.size() + " nodes have no lasting difference."));
        }
        List<Finding> found = new ArrayList<>(
                lasting.stream().limit(MOST_NAMESPACES).map(this::problem).toList());
        if (lasting.size() > MOST_NAMESPACES) {
            found.add(
                    Finding.note("More namespaces have different lists: " + (lasting.size() - MOST_NAMESPACES) + "."));
        }
        return Collections.unmodifiableList(found);
    }

    private Finding problem(Differences differences) {
        Namespace namespace = differences.namespace;
        String examples = differences.instances.entrySet().stream()
                .limit(MOST_EXAMPLES)
                .map(each -> describe(each.getKey(), each.getValue()))
                .collect(Collectors.joining(" "));
        String twoThatDiffer = nodesByText(
                        differences.instances.values().iterator().next())
                .values()
                .stream()
                .limit(2)
                .map(names -> Objects.requireNonNull(nodes.get(names.get(0))).switchedTo(namespace))
                .map(node -> Words.argument(node.addresses().get(0).root().toString()))
                .collect(Collectors.joining(" "));
        return Finding.problem(
                "The lists" + (namespace.isPublic() ? "" : " of namespace " + namespace) + " still differ in "
                        + Words.counted(differences.instances.size(), "instance") + " after "
                        + PAUSE_SECONDS.stream().mapToInt(Integer::intValue).sum() + " s. " + examples,
                "Repair broken links first. If a list stays wrong, restart its node. To compare two nodes: rollcall diff "
                        + twoThatDiffer);
    }

    private String describe(InstanceKey key, Map<String, Seen> seen) {
        return nodesByText(seen).entrySet().stream()
                .map(each -> each.getKey() + " at " + String.join(" and ", each.getValue()))
                .collect(Collectors.joining(", ", Excerpt.of(key.app() + " " + key.id(), 120) + " is ", "."));
    }
}
