package io.rollcall.server.diagnosis.findings;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.AddressesDocument;
import io.rollcall.server.api.AddressesDocument.Listed;
import io.rollcall.server.diagnosis.why.AddressSources;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.network.LocalAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the addresses of instances and the setting {@code addresses.allow}, from what one or more nodes know. */
public final class AddressFindings {
    private static final int MOST_NAMED = 5;

    private AddressFindings() {}

    /** Applies all rules. */
    public static List<Finding> of(List<AddressesDocument> nodes) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        Instant now = Instant.parse(nodes.get(0).now());
        List<Finding> found = new ArrayList<>(ofSources(
                nodes.stream().flatMap(node -> node.notable().stream()).toList(), now));
        if (nodes.stream().anyMatch(node -> node.withheld() > 0)) {
            found.add(Finding.note(
                    "Some addresses were not checked, because only operators see where instances registered from.",
                    "Ask with a name that has the role operate."));
        }
        nodes.stream()
                .filter(node -> node.outsideCount() > 0)
                .max(Comparator.comparingInt(AddressesDocument::outsideCount))
                .ifPresent(node -> found.add(outside(node)));
        found.addAll(
                ofSetting(nodes.stream().filter(node -> node.allow() != null).toList()));
        return Collections.unmodifiableList(found);
    }

    /** Applies the rules about sources. The list may have an instance once for each node. */
    public static List<Finding> ofSources(List<Listed> notable, Instant now) {
        Map<String, List<Listed>> byName = notable.stream()
                .collect(Collectors.groupingBy(AddressFindings::name, TreeMap::new, Collectors.toList()));
        List<String> stranded = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        byName.forEach((name, views) -> {
            AddressSources sources = AddressSources.of(views.stream().flatMap(view -> view.sources().stream()));
            // Callers on one Docker host reach such addresses, and a proxy may stand between them and the node.
            sources.stranded(views.get(0).hostName(), views.get(0).ipAddr())
                    .filter(host -> host.kind() != LocalAddress.DOCKER_BRIDGE)
                    .ifPresent(host -> stranded.add(name + " (" + host.host() + " from " + host.from() + ")"));
            sources.rivals(now).ifPresent(rivals -> shared.add(name + " from " + rivals));
        });
        List<Finding> found = new ArrayList<>();
        if (!stranded.isEmpty()) {
            found.add(Finding.note(
                    "Other machines have registered loopback or link-local addresses, which callers elsewhere do not reach: "
                            + some(stranded, stranded.size()),
                    "Give each client its real address. This names the setting: rollcall why APP ID"));
        }
        if (!shared.isEmpty()) {
            found.add(Finding.note(
                    "Two machines use one id in turns, so callers get only one of them: " + some(shared, shared.size()),
                    "Give each client its own id and address. This names the setting: rollcall why APP ID"));
        }
        return found;
    }

    private static Finding outside(AddressesDocument node) {
        List<String> names = node.outside().stream()
                .map(listed -> name(listed) + " ("
                        + Stream.of(listed.hostName(), listed.ipAddr())
                                .distinct()
                                .collect(Collectors.joining(", ")) + ")")
                .toList();
        return Finding.note(
                "Node " + node.node() + " lists " + Sentences.instances(node.outsideCount())
                        + " that its setting 'addresses.allow' does not permit: " + some(names, node.outsideCount()),
                "Such an instance stays while it sends heartbeats, but cannot come back after a stop. Correct the setting, or remove"
                        + " the instance: rollcall cancel APP ID");
    }

    private static List<Finding> ofSetting(List<AddressesDocument> nodes) {
        List<Finding> found = new ArrayList<>();
        nodes.stream()
                .flatMap(node -> node.unmatched().stream())
                .distinct()
                .forEach(pattern -> found.add(Finding.note(
                        "The rule for " + pattern + " in 'addresses.allow' matches no namespace that has instances.",
                        "Check its spelling: rollcall namespaces")));
        return found;
    }

    private static String name(Listed listed) {
        return listed.app() + " " + listed.id()
                + (listed.namespace().equals(Namespace.PUBLIC.name()) ? "" : " in " + listed.namespace());
    }

    private static String some(List<String> names, int count) {
        return names.stream().limit(MOST_NAMED).collect(Collectors.joining("; "))
                + (count > MOST_NAMED ? "; and " + (count - MOST_NAMED) + " more." : ".");
    }
}
