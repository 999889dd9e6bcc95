package io.rollcall.server.protocol.dns;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Target;
import io.rollcall.server.registry.view.ListVersion;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * Finds the host names that any node may give as SRV targets: those of the listed instances without an IP address.
 * Instances count in any status, because a client may ask just after a drain. Thread-safe.
 *
 * <p>Resolvers also send names that are not registered. An index of hashes rejects these without parsing an instance.
 * After a change, the next search indexes only the changed applications again.
 */
final class ListedHosts {
    /** The heap of an application in the index, without its name and its hashes. */
    private static final int APPLICATION_BYTES = 200;

    /** The heap of an instance while the hashes are collected and sorted. */
    private static final int BUILDING_BYTES = 16;

    private final RegistryReader reader;
    private final List<Namespace> only;
    private final DerivedCache<Namespace, Map<String, Hashes>> indexes;

    /** The sorted hashes of one application's host names. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Hashes(WeakReference<ListVersion> version, int[] sorted) {}

    /** @param only the namespaces that DNS shows; empty for all */
    ListedHosts(RegistryReader reader, List<Namespace> only) {
        this.reader = reader;
        this.only = only;
        this.indexes = reader.newCache((namespace, index) -> index.entrySet().stream()
                .mapToLong(each -> bytes(each.getKey()) + (long) Integer.BYTES * each.getValue().sorted.length)
                .sum());
    }

    /** Returns the name as it was registered, because a final dot changes how the resolver searches. */
    Optional<String> find(Name name) {
        String wanted = canonical(name.toString());
        return namespaces().stream()
                .flatMap(namespace -> find(reader.list(namespace), wanted).stream())
                .findFirst();
    }

    private Optional<String> find(CallerList list, String wanted) {
        return indexes.get(list.namespace(), list.version(), grant -> index(list, grant)).entrySet().stream()
                .filter(each -> Arrays.binarySearch(each.getValue().sorted, wanted.hashCode()) >= 0)
                .flatMap(each -> hostNames(list, each.getKey()))
                .filter(host ->
                        canonical(host).equals(wanted) && Domain.hostName(host).isPresent())
                .findFirst();
    }

    private Collection<Namespace> namespaces() {
        return only.isEmpty()
                ? Stream.concat(reader.own().namespaces().keySet().stream(), reader.remotes().stream())
                        .toList()
                : only;
    }

    private Map<String, Hashes> index(CallerList list, Grant grant) {
        Map<String, Hashes> before = Objects.requireNonNullElse(indexes.last(list.namespace()), Map.of());
        Map<String, Hashes> index = new LinkedHashMap<>();
        for (String application : list.applications()) {
            grant.take(bytes(application));
            ListVersion version = Objects.requireNonNull(list.version(application));
            Hashes hashes = before.get(application);
            if (hashes == null || !hashes.version.refersTo(version)) {
                grant.take((long) BUILDING_BYTES * list.endpoints(application).size());
                int[] sorted = hostNames(list, application)
                        .mapToInt(host -> canonical(host).hashCode())
                        .sorted()
                        .toArray();
                hashes = new Hashes(new WeakReference<>(version), sorted);
            }
            index.put(application, hashes);
        }
        return index;
    }

    private static long bytes(String application) {
        return APPLICATION_BYTES + 2L * application.length();
    }

    private static Stream<String> hostNames(CallerList list, String application) {
        return list.endpoints(application).stream()
                .map(Target::new)
                .filter(target -> target.address().isEmpty())
                .map(Target::host);
    }

    private static String canonical(String host) {
        return (host.endsWith(".") ? host : host + ".").toLowerCase(Locale.ROOT);
    }
}
