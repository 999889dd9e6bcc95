package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of held instances, sorted. Immutable. A modified copy shares the key lists of unchanged applications with
 * the original, so {@link #changedSince} need not compare their keys.
 */
public final class HeldKeys extends AbstractSet<InstanceKey> {
    public static final HeldKeys NONE = new HeldKeys(new TreeMap<>());

    /** Each list is sorted, and none is empty. */
    private final SortedMap<String, List<InstanceKey>> byApplication;

    private final int size;

    private HeldKeys(SortedMap<String, List<InstanceKey>> byApplication) {
        this.byApplication = byApplication;
        this.size = byApplication.values().stream().mapToInt(List::size).sum();
    }

    public static HeldKeys copyOf(Collection<InstanceKey> keys) {
        return keys instanceof HeldKeys same
                ? same
                : NONE.with(keys.stream().collect(Collectors.groupingBy(InstanceKey::app)));
    }

    /** Returns the union of several sets, which must have no key in common. */
    static HeldKeys joined(List<HeldKeys> parts) {
        SortedMap<String, List<InstanceKey>> all = new TreeMap<>();
        for (HeldKeys part : parts) {
            part.byApplication.forEach((application, keys) -> all.merge(
                    application,
                    keys,
                    (some, more) ->
                            Stream.concat(some.stream(), more.stream()).sorted().toList()));
        }
        return new HeldKeys(all);
    }

    /** Returns a copy in which the given applications have the given keys. An empty list removes an application. */
    HeldKeys with(Map<String, List<InstanceKey>> changed) {
        if (changed.isEmpty()) {
            return this;
        }
        SortedMap<String, List<InstanceKey>> next = new TreeMap<>(byApplication);
        changed.forEach((application, keys) -> {
            if (keys.isEmpty()) {
                next.remove(application);
            } else {
                next.put(application, keys.stream().sorted().distinct().toList());
            }
        });
        return new HeldKeys(next);
    }

    public HeldKeys in(Namespace namespace) {
        SortedMap<String, List<InstanceKey>> some = new TreeMap<>(byApplication);
        some.values().removeIf(keys -> !namespace.contains(keys.get(0)));
        return new HeldKeys(some);
    }

    /** The names of the applications, with their namespaces, in sorted order. */
    public Set<String> applications() {
        return Collections.unmodifiableSet(byApplication.keySet());
    }

    /** The applications whose keys differ. */
    @SuppressWarnings("ReferenceEquality") // comparing identity only saves work
    public Stream<String> changedSince(HeldKeys before) {
        return before == this
                ? Stream.empty()
                : Stream.concat(
                        applications().stream().filter(name -> !keysOf(name).equals(before.keysOf(name))),
                        before.applications().stream().filter(name -> !byApplication.containsKey(name)));
    }

    /** The keys that only one of the two sets has. */
    public Stream<InstanceKey> differing(HeldKeys other) {
        return changedSince(other)
                .flatMap(name -> Stream.concat(keysOf(name).stream(), other.keysOf(name).stream()))
                .filter(key -> contains(key) != other.contains(key));
    }

    private List<InstanceKey> keysOf(String application) {
        return byApplication.getOrDefault(application, List.of());
    }

    @Override
    public boolean contains(@Nullable Object other) {
        return other instanceof InstanceKey key && Collections.binarySearch(keysOf(key.app()), key) >= 0;
    }

    @Override
    public Iterator<InstanceKey> iterator() {
        return byApplication.values().stream().flatMap(List::stream).iterator();
    }

    @Override
    public int size() {
        return size;
    }
}
