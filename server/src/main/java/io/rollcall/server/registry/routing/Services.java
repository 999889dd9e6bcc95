package io.rollcall.server.registry.routing;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.NameIndex;
import io.rollcall.server.registry.read.PinnedEndpoints;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ListVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds instances by the name that a proxy asks for, in any letter case. That is the name of an application, or else an
 * alias: a virtual address, or {@code NAME.GROUP.group} for a service in a Nacos group. Thread-safe.
 */
public final class Services {
    private static final String GROUP_SEPARATOR = "@@";

    private final DerivedCache<Namespace, NameIndex<Aliases>> aliases;

    public Services(RegistryReader reader) {
        this.aliases = reader.newCache((namespace, found) -> found.bytes());
    }

    /** The version of the instances of a name; null if it has none. */
    public @Nullable ListVersion version(CallerList list, String name) {
        ListVersion application = list.version(name);
        if (application != null) {
            return application;
        }
        ListVersion all = list.version();
        try {
            return applications(index(list), upper(name)).findAny().isPresent() ? all : null;
        } catch (NoRoomException refused) {
            // The name may exist. A read of its instances reports the refusal.
            return all;
        }
    }

    /** Whether {@link #version} can answer without an update of the index. */
    public boolean isReady(CallerList list, String name) {
        return list.has(name)
                || list.applicationCount() == 0
                || aliases.ready(list.namespace(), list.version()) != null;
    }

    /**
     * Whether a longer name or alias ends with these labels. For example, {@code com.acme.cart} is below
     * {@code acme.cart}.
     */
    public boolean hasNamesBelow(CallerList list, String labels) {
        String ending = "." + upper(labels);
        NameIndex<Aliases> index = index(list);
        return index.candidates(ending.hashCode())
                .anyMatch(application ->
                        application.endsWith(ending) || of(index, application).hasEnding(ending));
    }

    /** Like {@link CallerList#endpoints}. */
    public Iterable<Endpoint> endpoints(CallerList list, String name) {
        return () -> blocks(list, name).stream()
                .flatMap(block -> endpoints(list, name, block).stream())
                .iterator();
    }

    /** The blocks that have the {@link #endpoints} of a name. Those of an alias can have other instances too. */
    public List<Block> blocks(CallerList list, String name) {
        return list.has(name)
                ? list.blocksOf(name)
                : applications(index(list), upper(name))
                        .sorted()
                        .flatMap(application -> list.blocksOf(application).stream())
                        .toList();
    }

    /** The endpoints of a name in one of its {@link #blocks}. They depend only on the block and the name. */
    public static List<Endpoint> endpoints(CallerList list, String name, Block block) {
        List<Endpoint> all = list.endpoints(block);
        return list.has(name) ? all : all.stream().filter(withAlias(name)).toList();
    }

    private static Predicate<Endpoint> withAlias(String name) {
        String alias = upper(name);
        return endpoint -> aliasesOf(endpoint.application(), endpoint.vips()).contains(alias);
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
        Predicate<Endpoint> hasAlias = withAlias(name);
        for (String application :
                applications(index(lists.get()), upper(name)).sorted().toList()) {
            lists.get().pinnedEndpoints(application).writeTo(endpoint -> {
                if (hasAlias.test(endpoint)) {
                    writer.write(endpoint);
                }
            });
        }
    }

    private static Stream<String> applications(NameIndex<Aliases> index, String alias) {
        return index.candidates(alias.hashCode())
                .filter(application -> of(index, application).has(alias));
    }

    private static Aliases of(NameIndex<Aliases> index, String application) {
        return Objects.requireNonNullElse(index.value(application), Aliases.NONE);
    }

    private NameIndex<Aliases> index(CallerList list) {
        // Callers choose the namespace, so an empty one gets no entry in the cache.
        return list.applicationCount() == 0
                ? NameIndex.empty()
                : aliases.get(list.namespace(), list.version(), grant -> update(list, grant));
    }

    private NameIndex<Aliases> update(CallerList list, Grant grant) {
        NameIndex<Aliases> before = Objects.requireNonNullElseGet(aliases.last(list.namespace()), NameIndex::empty);
        return before.updated(
                list,
                grant,
                application -> hasOnlyPlainName(list, application)
                        ? null
                        : Aliases.read(application, list.instances(application), grant));
    }

    private static boolean hasOnlyPlainName(CallerList list, String application) {
        return !application.contains(".") && !application.contains(GROUP_SEPARATOR) && !list.hasOtherVips(application);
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
