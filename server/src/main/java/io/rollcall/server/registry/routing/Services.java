package io.rollcall.server.registry.routing;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds instances by the name that a proxy asks for, in any letter case. That is the name of an application, or else an
 * alias: a virtual address, or {@code NAME.GROUP.group} for a service in a Nacos group. Thread-safe.
 */
public final class Services {
    private static final String GROUP_SEPARATOR = "@@";

    /** The heap of an alias or of one of its instances, apart from the characters. */
    private static final int ENTRY_BYTES = 150;

    private final RegistryReader reader;
    private final DerivedCache<Namespace, Aliases> aliases;

    /** @param ids the instances of each alias in upper case, by application */
    private record Aliases(Map<String, Map<String, Set<String>>> ids, long bytes) {}

    public Services(RegistryReader reader) {
        this.reader = reader;
        this.aliases = reader.newCache((namespace, found) -> found.bytes);
    }

    /** The object that is replaced when the instances of a name may have changed; null if it has none. */
    public @Nullable Object source(Namespace namespace, String name) {
        Object application = reader.source(namespace, name);
        if (application != null) {
            return application;
        }
        Object all = reader.source(namespace);
        try {
            return index(namespace).ids.containsKey(upper(name)) ? all : null;
        } catch (NoRoomException refused) {
            // The name may exist. A read of its instances reports the refusal.
            return all;
        }
    }

    /** Whether {@link #source} can answer without a search of the namespace. */
    public boolean isReady(Namespace namespace, String name) {
        return reader.source(namespace, name) != null
                || reader.applicationCount(namespace) == 0
                || aliases.ready(namespace, reader.source(namespace)) != null;
    }

    /** The aliases in upper case. */
    public Set<String> aliases(Namespace namespace) {
        return index(namespace).ids.keySet();
    }

    /** Like {@link RegistryReader#endpoints}. */
    public Iterable<Endpoint> endpoints(Namespace namespace, String name) {
        if (reader.source(namespace, name) != null) {
            return reader.endpoints(namespace, name);
        }
        Map<String, Set<String>> parts = ofAlias(namespace, name);
        // The iterator of a flattened stream would buffer all endpoints of an application.
        return () -> new Iterator<>() {
            private final Iterator<Map.Entry<String, Set<String>>> rest =
                    parts.entrySet().iterator();
            private Iterator<Endpoint> part = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!part.hasNext() && rest.hasNext()) {
                    Map.Entry<String, Set<String>> next = rest.next();
                    part = reader.endpoints(namespace, next.getKey()).stream()
                            .filter(endpoint -> next.getValue().contains(endpoint.id()))
                            .iterator();
                }
                return part.hasNext();
            }

            @Override
            public Endpoint next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return part.next();
            }
        };
    }

    /** Like {@link RegistryReader#writeEndpoints}. */
    public void writeEndpoints(Namespace namespace, String name, RegistryReader.EndpointWriter writer)
            throws IOException {
        if (reader.source(namespace, name) != null) {
            reader.writeEndpoints(namespace, name, writer);
            return;
        }
        for (Map.Entry<String, Set<String>> part : ofAlias(namespace, name).entrySet()) {
            reader.writeEndpoints(namespace, part.getKey(), endpoint -> {
                if (part.getValue().contains(endpoint.id())) {
                    writer.write(endpoint);
                }
            });
        }
    }

    private Map<String, Set<String>> ofAlias(Namespace namespace, String name) {
        return index(namespace).ids.getOrDefault(upper(name), Map.of());
    }

    private Aliases index(Namespace namespace) {
        // Callers choose the namespace, so an empty one gets no entry in the cache.
        return reader.applicationCount(namespace) == 0
                ? new Aliases(Map.of(), 0)
                : aliases.get(namespace, reader.source(namespace), grant -> search(namespace, grant));
    }

    private Aliases search(Namespace namespace, Grant grant) {
        Map<String, Map<String, Set<String>>> ids = new HashMap<>();
        long bytes = ENTRY_BYTES;
        for (String application : reader.applications(namespace)) {
            for (LiveInstance instance : reader.instances(namespace.stored(application))) {
                for (String alias : aliasesOf(application, instance.encoded().vips())) {
                    long more = 2L
                            * (ENTRY_BYTES
                                    + alias.length()
                                    + instance.key().id().length());
                    grant.take(more);
                    bytes += more;
                    ids.computeIfAbsent(alias, unused -> new TreeMap<>())
                            .computeIfAbsent(application, unused -> new TreeSet<>())
                            .add(instance.key().id());
                }
            }
        }
        return new Aliases(ids, bytes);
    }

    /** The aliases in upper case of an instance with these virtual addresses. */
    public static List<String> aliasesOf(String application, @Nullable String vips) {
        List<String> names = new ArrayList<>(0);
        if (vips != null && !vips.equalsIgnoreCase(application)) {
            for (String vip : vips.split(",", -1)) {
                if (!vip.isBlank() && !vip.strip().equalsIgnoreCase(application)) {
                    names.add(upper(vip.strip()));
                }
            }
        }
        int separator = application.indexOf(GROUP_SEPARATOR);
        if (separator > 0) {
            names.add(application.substring(separator + GROUP_SEPARATOR.length()) + "."
                    + application.substring(0, separator) + ".GROUP");
        }
        return names;
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
