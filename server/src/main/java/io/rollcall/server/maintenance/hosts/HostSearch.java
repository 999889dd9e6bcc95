package io.rollcall.server.maintenance.hosts;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.config.NearNames;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.selectors.StatementFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a host in some namespaces.
 *
 * @param neighbours instances that have not registered the host, but share a host name or an IP address with one that
 *     has. They may run elsewhere, because containers on different machines can have the same address
 * @param absence says that the host has no instance, and suggests a similar name; null if it has one
 */
public record HostSearch(
        List<LiveInstance> onHost,
        List<LiveInstance> neighbours,
        @Nullable String absence) {

    /**
     * Says what a list of the host's instances in one namespace omits.
     *
     * @param reader null without access control
     */
    public static List<String> notes(Inventory inventory, String host, Namespace listed, @Nullable Identity reader) {
        boolean readsAll = reader == null || reader.mayReadAll();
        List<Namespace> namespaces = inventory.reader().own().namespaces().keySet().stream()
                .filter(each -> reader == null || reader.mayRead(each))
                .toList();
        HostSearch found = of(
                hosts -> namespaces.stream().flatMap(each -> inventory.instances(each, null, hosts)),
                Placement.normalize(host),
                readsAll ? "" : " that this account may read");
        if (found.absence != null) {
            return List.of(found.absence);
        }
        List<String> notes = new ArrayList<>();
        joined(found.onHost.stream()
                        .map(each -> Namespace.of(each.key()))
                        .filter(each -> !each.equals(listed))
                        .map(Namespace::name))
                .ifPresent(names -> notes.add("the host has instances in other namespaces: " + names));
        joined(found.neighbours.stream().map(each -> Inventory.placement(each).host()))
                .ifPresent(names -> notes.add("the host may have more instances under other names: " + names));
        if (!readsAll) {
            notes.add("this account may not read all namespaces, so the host may have more instances");
        }
        return Collections.unmodifiableList(notes);
    }

    private static Optional<String> joined(Stream<String> names) {
        return Optional.of(Excerpt.of(names.distinct().collect(Collectors.joining(", ")), Inventory.MAX_TEXT))
                .filter(text -> !text.isEmpty());
    }

    /**
     * Searches some instances for a normalized host.
     *
     * @param onHosts returns those that are on one of the given hosts, and all for an empty set
     * @param which describes them after the words "no instance"
     */
    public static HostSearch of(Function<Set<String>, Stream<LiveInstance>> onHosts, String host, String which) {
        List<LiveInstance> onHost = onHosts.apply(Set.of(host)).toList();
        if (onHost.isEmpty()) {
            return new HostSearch(List.of(), List.of(), unknown(host, which, identifiers(onHosts.apply(Set.of()))));
        }
        Set<String> aliases =
                identifiers(onHost.stream()).filter(name -> !name.equals(host)).collect(Collectors.toSet());
        Stream<LiveInstance> named = aliases.isEmpty() ? Stream.empty() : onHosts.apply(aliases);
        return new HostSearch(
                onHost,
                named.filter(each ->
                                !new StatementFields(each.encoded()).hosts().isOn(host))
                        .toList(),
                null);
    }

    private static Stream<String> identifiers(Stream<LiveInstance> instances) {
        return instances
                .map(each -> new StatementFields(each.encoded()).hosts())
                .flatMap(Placement::identifiers)
                .filter(name -> name.length() <= Inventory.MAX_TEXT);
    }

    /**
     * Builds the message for an unknown host. It suggests a similar name only if that name adds a domain or has the same
     * digits, because web-4 is not a misspelling of web-3.
     */
    private static String unknown(String host, String which, Stream<String> known) {
        String digits = digits(host);
        List<String> candidates = known.filter(
                        name -> name.startsWith(host + ".") || digits(name).equals(digits))
                .distinct()
                .limit(Inventory.MAX_LISTED)
                .toList();
        return "no instance" + which
                + " has the host name or IP address '" + Excerpt.of(host) + "'"
                + NearNames.nearest(host, candidates)
                        .map(name -> "; did you mean " + name + "?")
                        .orElse("");
    }

    private static String digits(String name) {
        StringBuilder digits = new StringBuilder();
        name.chars().filter(Character::isDigit).forEach(digits::appendCodePoint);
        return digits.toString();
    }
}
