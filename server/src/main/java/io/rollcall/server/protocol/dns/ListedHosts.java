package io.rollcall.server.protocol.dns;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.NameIndex;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Target;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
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

    /** The heap of an instance while the hashes are collected and sorted. */
    private static final int BUILDING_BYTES = 16;

    private final RegistryReader reader;
    private final List<Namespace> only;

    /** The values in these indexes are unused. A look-up reads the host names from the matching instances. */
    private final DerivedCache<Namespace, NameIndex<Boolean>> indexes;

    /** @param only the namespaces that DNS shows; empty for all */
    ListedHosts(RegistryReader reader, List<Namespace> only) {
        this.reader = reader;
        this.only = only;
        this.indexes = reader.newCache((namespace, index) -> index.bytes());
    }

    /** Returns the name as it was registered, because a final dot changes how the resolver searches. */
    Optional<String> find(Name name) {
        String wanted = canonical(name.toString());
        return namespaces().stream()
                .flatMap(namespace -> find(reader.list(namespace), wanted).stream())
                .findFirst();
    }

    private Optional<String> find(CallerList list, String wanted) {
        return indexes.get(list.namespace(), list.version(), grant -> index(list, grant))
                .candidates(wanted.hashCode())
                .sorted()
                .flatMap(application -> hostNames(list, application))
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

    private NameIndex<Boolean> index(CallerList list, Grant grant) {
        NameIndex<Boolean> before = Objects.requireNonNullElseGet(indexes.last(list.namespace()), NameIndex::empty);
        return before.updated(list, grant, application -> {
            grant.take((long) BUILDING_BYTES * list.endpoints(application).size());
            int[] hashes = hostNames(list, application)
                    .mapToInt(host -> canonical(host).hashCode())
                    .sorted()
                    .distinct()
                    .toArray();
            return new NameIndex.Names<>(hashes, true, 0);
        });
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
