package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.read.CallerList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of watchers of one namespace, by the names in their filters. A change therefore costs nothing for the groups that want other
 * names. Confined to the hub's loop.
 */
final class GroupIndex {
    private final Map<String, Set<WatcherGroup>> byName = new HashMap<>();
    private final Set<WatcherGroup> withoutNames = new LinkedHashSet<>();
    private final Set<WatcherGroup> wantAllNames = new LinkedHashSet<>();
    private int size;
    private boolean hasNewNames;

    /**
     * The part of a round that may concern a group.
     *
     * @param overview has the changes of the applications' names; null if there are none for this group
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Share(WatcherGroup group, Set<InstanceKey> keys, byte @Nullable [] overview) {}

    void add(WatcherGroup group) {
        size++;
        hasNewNames |= !group.filter.names().map(byName.keySet()::containsAll).orElse(true);
        group.filter
                .names()
                .ifPresentOrElse(
                        names -> names.forEach(name -> byName.computeIfAbsent(name, first -> new LinkedHashSet<>(2))
                                .add(group)),
                        () -> withoutNames.add(group));
        if (group.filter.wantsAllNames()) {
            wantAllNames.add(group);
        }
    }

    void remove(WatcherGroup group) {
        size--;
        withoutNames.remove(group);
        wantAllNames.remove(group);
        group.filter
                .names()
                .ifPresent(names -> names.forEach(name -> byName.computeIfPresent(name, (same, groups) -> {
                    groups.remove(group);
                    return groups.isEmpty() ? null : groups;
                })));
    }

    /** Whether a name was added since the last call. */
    boolean takeNewNames() {
        boolean had = hasNewNames;
        hasNewNames = false;
        return had;
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Passes the changes between two rounds to the groups that they may concern. The action may remove groups. */
    void share(CallerList before, Round round, Consumer<Share> action) {
        CallerList now = round.list(before.namespace());
        Set<InstanceKey> keys = round.watched(before.namespace()).changed();
        if (keys.isEmpty()) {
            return;
        }
        List.copyOf(withoutNames).forEach(group -> action.accept(new Share(group, keys, null)));

        Map<String, Set<InstanceKey>> keysByName = byName.isEmpty() ? Map.of() : keysByName(keys, before, now);
        List<String> switched = wantAllNames.isEmpty() ? List.of() : switched(keys, before, now);
        byte[] overview =
                switched.isEmpty() ? null : round.followed(now.namespace()).overviewAfter(switched);
        Set<WatcherGroup> concerned = new LinkedHashSet<>(overview == null ? Set.of() : wantAllNames);
        keysByName.keySet().forEach(name -> concerned.addAll(byName.getOrDefault(name, Set.of())));
        for (WatcherGroup group : concerned) {
            Set<InstanceKey> own = new LinkedHashSet<>();
            group.filter.names().orElseThrow().forEach(name -> own.addAll(keysByName.getOrDefault(name, Set.of())));
            action.accept(new Share(group, own, group.filter.wantsAllNames() ? overview : null));
        }
    }

    private Map<String, Set<InstanceKey>> keysByName(Set<InstanceKey> keys, CallerList before, CallerList now) {
        Map<String, Set<InstanceKey>> found = new LinkedHashMap<>();
        for (InstanceKey key : keys) {
            Stream.concat(Stream.ofNullable(before.find(key)), Stream.ofNullable(now.find(key)))
                    .flatMap(WatchFilter::namesOf)
                    .filter(this::has)
                    .forEach(name -> found.computeIfAbsent(name, first -> new LinkedHashSet<>())
                            .add(key));
        }
        return found;
    }

    private static List<String> switched(Set<InstanceKey> keys, CallerList before, CallerList now) {
        return keys.stream()
                .map(key -> Namespace.shown(key.app()))
                .distinct()
                .filter(application -> before.hasUp(application) != now.hasUp(application))
                .toList();
    }
}
