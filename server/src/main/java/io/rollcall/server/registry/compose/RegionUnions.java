package io.rollcall.server.registry.compose;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the instances of remotes to a view, for Eureka's {@code regions=}. Thread-safe. */
final class RegionUnions {
    /** Limits the cached unions, because callers can ask for any set of regions. A union copies no instances. */
    private static final int MOST_KEPT = 16;

    private final Function<Namespace, RegistryView> listed;
    private final Function<Namespace, RegistryView> copies;
    private final Fallbacks fallbacks;
    private final Cache<Key, Union> unions =
            Caffeine.newBuilder().maximumSize(MOST_KEPT).executor(Runnable::run).build();

    private record Key(Namespace namespace, List<Namespace> regions) {}

    private record Union(List<RegistryView> sources, RegistryView view) {}

    RegionUnions(
            Function<Namespace, RegistryView> listed, Function<Namespace, RegistryView> copies, Fallbacks fallbacks) {
        this.fallbacks = fallbacks;
        this.listed = listed;
        this.copies = copies;
    }

    RegistryView view(Namespace namespace, List<Namespace> regions) {
        Key key = new Key(namespace, regions);
        Union known = unions.getIfPresent(key);
        List<RegistryView> sources = sources(key);
        if (known == null || !known.sources.equals(sources)) {
            known = next(known, sources, fallbacks.exceptions(namespace));
            unions.put(key, known);
        }
        return known.view;
    }

    /**
     * Returns the views to merge, the local one first. If two have an instance with the same id, the earlier view wins.
     */
    private List<RegistryView> sources(Key key) {
        return Stream.concat(
                        Stream.of(listed.apply(key.namespace)),
                        key.regions.stream().map(copies))
                .toList();
    }

    /** Must be called regularly, because an outdated union keeps replaced instances in memory. */
    void updateAll() {
        List.copyOf(unions.asMap().keySet()).forEach(key -> view(key.namespace, key.regions));
    }

    private Union next(@Nullable Union known, List<RegistryView> sources, Fallbacks.Exceptions excepted) {
        Map<String, Part> parts = new HashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            sources.get(i)
                    .partsChangedSince(known == null ? RegistryView.EMPTY : known.sources.get(i))
                    .forEach(name -> parts.computeIfAbsent(name, first -> union(name, sources, excepted)));
        }
        long version = sources.stream().mapToLong(RegistryView::version).sum();
        return new Union(
                sources, (known == null ? RegistryView.EMPTY : known.view).withParts(parts, version, sources.get(0)));
    }

    private static Part union(String name, List<RegistryView> sources, Fallbacks.Exceptions excepted) {
        Part local = sources.get(0).part(name);
        if (excepted.matches(name)
                || (excepted.persistent()
                        && local.listed() != null
                        && local.listed().hasPersistent())) {
            return local;
        }
        ApplicationView all = sources.stream()
                .flatMap(source -> Stream.ofNullable(source.applications().get(name)))
                .distinct()
                .reduce((ours, theirs) -> theirs.with(ours.instances()))
                .orElse(null);
        SortedMap<String, LiveInstance> gone = new TreeMap<>();
        SortedMap<String, LiveInstance> changed = new TreeMap<>();
        sources.stream()
                .flatMap(source ->
                        Stream.of(source.recent().shown(), source.recent().gone()))
                .flatMap(index -> Stream.ofNullable(index.get(name)))
                .flatMap(application -> application.instances().stream())
                .forEach(change -> {
                    LiveInstance now = all == null ? null : all.get(change.key().id());
                    (now == null ? gone : changed).putIfAbsent(change.key().id(), now == null ? change : now);
                });
        return new Part(all, ApplicationView.ofAny(gone), ApplicationView.ofAny(changed));
    }
}
