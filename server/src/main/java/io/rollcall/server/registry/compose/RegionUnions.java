package io.rollcall.server.registry.compose;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RecentChanges;
import io.rollcall.server.registry.view.RegistryView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the instances of remotes to a view, for Eureka's {@code regions=}. Thread-safe. */
@SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
final class RegionUnions {
    /** Callers choose the regions. A union shares its instances with the views, and lives until one of them changes. */
    private static final int MOST_KEPT = 16;

    private final Function<Namespace, RegistryView> listed;
    private final Function<Namespace, RegistryView> copies;
    private final Cache<Key, Union> unions =
            Caffeine.newBuilder().maximumSize(MOST_KEPT).executor(Runnable::run).build();

    private record Key(Namespace namespace, List<Namespace> regions) {}

    private record Union(List<RegistryView> parts, RegistryView view) {
        boolean isOf(List<RegistryView> current) {
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i) != current.get(i)) {
                    return false;
                }
            }
            return true;
        }
    }

    RegionUnions(Function<Namespace, RegistryView> listed, Function<Namespace, RegistryView> copies) {
        this.listed = listed;
        this.copies = copies;
    }

    RegistryView view(Namespace namespace, List<Namespace> regions) {
        Key key = new Key(namespace, regions);
        List<RegistryView> parts = parts(key);
        Union known = unions.getIfPresent(key);
        if (known == null || !known.isOf(parts)) {
            known = new Union(parts, parts.stream().reduce(RegionUnions::union).orElseThrow());
            unions.put(key, known);
        }
        return known.view;
    }

    private List<RegistryView> parts(Key key) {
        return Stream.concat(
                        Stream.of(listed.apply(key.namespace)),
                        key.regions.stream().map(copies))
                .toList();
    }

    /** Drops outdated unions, which keep replaced instances in memory. Must be called regularly. */
    void trim() {
        unions.asMap().entrySet().removeIf(kept -> !kept.getValue().isOf(parts(kept.getKey())));
    }

    /** Of two instances with the same id, that of {@code first} counts. */
    private static RegistryView union(RegistryView first, RegistryView second) {
        ApplicationIndex all = second.applications()
                .replaced(Set.copyOf(first.applications().names()), (name, theirs) -> {
                    ApplicationView ours =
                            Objects.requireNonNull(first.applications().get(name));
                    return theirs == null || theirs == ours ? ours : theirs.with(ours.instances());
                });
        List<ApplicationIndex> changes = List.of(
                second.recent().gone(),
                second.recent().shown(),
                first.recent().gone(),
                first.recent().shown());
        Set<String> names = new HashSet<>();
        changes.forEach(index -> names.addAll(index.names()));
        return new RegistryView(
                first.version() + second.version(),
                all,
                new RecentChanges(
                        ApplicationIndex.EMPTY.replaced(names, (name, none) -> changed(name, changes, all, false)),
                        ApplicationIndex.EMPTY.replaced(names, (name, none) -> changed(name, changes, all, true))));
    }

    /** The changed instances of an application that the union lists, or those that it does not. */
    private static @Nullable ApplicationView changed(
            String name, List<ApplicationIndex> changes, ApplicationIndex all, boolean listed) {
        ApplicationView current = all.get(name);
        Map<String, LiveInstance> found = new TreeMap<>();
        for (ApplicationIndex index : changes) {
            ApplicationView application = index.get(name);
            for (LiveInstance change : application == null ? List.<LiveInstance>of() : application.instances()) {
                LiveInstance now =
                        current == null ? null : current.get(change.key().id());
                if (listed == (now != null)) {
                    found.put(change.key().id(), now == null ? change : now);
                }
            }
        }
        return found.isEmpty() ? null : ApplicationView.of(List.copyOf(found.values()));
    }
}
