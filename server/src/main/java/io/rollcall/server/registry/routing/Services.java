package io.rollcall.server.registry.routing;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.PinnedEndpoints;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ListVersion;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds instances by the name that a proxy asks for, in any letter case. That is the name of an application, or else an
 * alias: a virtual address, or {@code NAME.GROUP.group} for a service in a Nacos group. Thread-safe.
 */
public final class Services {
    private static final String GROUP_SEPARATOR = "@@";

    /** The heap of an alias or of one of its instances, apart from the characters. */
    private static final int ENTRY_BYTES = 150;

    private final DerivedCache<Namespace, Aliases> aliases;

    /** @param ids the instances of each alias in upper case, by application */
    private record Aliases(Map<String, Map<String, Set<String>>> ids, long bytes) {}

    public Services(RegistryReader reader) {
        this.aliases = reader.newCache((namespace, found) -> found.bytes);
    }

    /** The version of the instances of a name; null if it has none. */
    public @Nullable ListVersion version(CallerList list, String name) {
        ListVersion application = list.version(name);
        if (application != null) {
            return application;
        }
        ListVersion all = list.version();
        try {
            return index(list).ids.containsKey(upper(name)) ? all : null;
        } catch (NoRoomException refused) {
            // The name may exist. A read of its instances reports the refusal.
            return all;
        }
    }

    /** Whether {@link #version} can answer without a search of the namespace. */
    public boolean isReady(CallerList list, String name) {
        return list.has(name)
                || list.applicationCount() == 0
                || aliases.ready(list.namespace(), list.version()) != null;
    }

    /** The aliases in upper case. */
    public Set<String> aliases(CallerList list) {
        return index(list).ids.keySet();
    }

    /** Like {@link CallerList#endpoints}. */
    public Iterable<Endpoint> endpoints(CallerList list, String name) {
        if (list.has(name)) {
            return list.endpoints(name);
        }
        Map<String, Set<String>> parts = ofAlias(list, name);
        // The iterator of a flattened stream would buffer all endpoints of an application.
        return () -> new Iterator<>() {
            private final Iterator<Map.Entry<String, Set<String>>> rest =
                    parts.entrySet().iterator();
            private Iterator<Endpoint> part = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!part.hasNext() && rest.hasNext()) {
                    Map.Entry<String, Set<String>> next = rest.next();
                    part = list.endpoints(next.getKey()).stream()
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

    /**
     * Passes the {@link #endpoints} to a writer that may wait for its client.
     *
     * @param lists asked again for each application, so that no list stays in memory during a wait
     */
    public void writeEndpoints(Supplier<CallerList> lists, String name, PinnedEndpoints.Writer writer)
            throws IOException {
        if (lists.get().has(name)) {
            lists.get().pinnedEndpoints(name).writeTo(writer);
            return;
        }
        for (Map.Entry<String, Set<String>> part : ofAlias(lists.get(), name).entrySet()) {
            lists.get().pinnedEndpoints(part.getKey()).writeTo(endpoint -> {
                if (part.getValue().contains(endpoint.id())) {
                    writer.write(endpoint);
                }
            });
        }
    }

    private Map<String, Set<String>> ofAlias(CallerList list, String name) {
        return index(list).ids.getOrDefault(upper(name), Map.of());
    }

    private Aliases index(CallerList list) {
        // Callers choose the namespace, so an empty one gets no entry in the cache.
        return list.applicationCount() == 0
                ? new Aliases(Map.of(), 0)
                : aliases.get(list.namespace(), list.version(), grant -> search(list, grant));
    }

    private Aliases search(CallerList list, Grant grant) {
        Map<String, Map<String, Set<String>>> ids = new HashMap<>();
        long bytes = ENTRY_BYTES;
        for (String application : list.applications()) {
            for (LiveInstance instance : list.instances(application)) {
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
