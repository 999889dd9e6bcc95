package io.rollcall.server.diagnosis.callers;

import io.rollcall.server.api.CallersDocument.Dependency;
import io.rollcall.server.registry.watch.CallerTable.Interest;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calling instances of each dependency. Each subscriber is one instance, because it has one connection to one
 * node. Reads carry no such identity, so they count only as one instance at an address without a subscriber.
 */
final class InstanceCounts {
    /** Most pairs of a name and an address in the answer of one node. */
    private static final int MOST_ADDRESSES = 20_000;

    private final Map<Key, Map<String, Set<Object>>> subscribers = new HashMap<>();
    private int addresses;
    private boolean isCut;

    private record Key(String name, String namespace) {}

    /**
     * One dependency at one node; a part of {@link NodeCallers}.
     *
     * @param subscribers their number by address; 0 for an address that has only read
     */
    record AtNode(String name, String namespace, Map<String, Integer> subscribers) {}

    /** @param subscriber compared by identity; null for a read */
    void add(String name, Interest interest, @Nullable Object subscriber) {
        Key key = new Key(name, interest.namespace().name());
        String address = interest.address().getHostAddress();
        Set<Object> known = subscribers.getOrDefault(key, Map.of()).get(address);
        if (known == null) {
            if (addresses == MOST_ADDRESSES
                    || (subscribers.size() == NodeCallers.MOST && !subscribers.containsKey(key))) {
                isCut = true;
                return;
            }
            addresses++;
            known = Collections.newSetFromMap(new IdentityHashMap<>(1));
            subscribers.computeIfAbsent(key, _ -> new HashMap<>()).put(address, known);
        }
        if (subscriber != null) {
            known.add(subscriber);
        }
    }

    boolean isCut() {
        return isCut;
    }

    List<AtNode> atNode() {
        return subscribers.entrySet().stream()
                .map(each -> {
                    Map<String, Integer> counts = new HashMap<>();
                    each.getValue().forEach((address, all) -> counts.put(address, all.size()));
                    return new AtNode(each.getKey().name, each.getKey().namespace, counts);
                })
                .toList();
    }

    /** Adds up the answers of all nodes, and sorts by namespace and name. */
    static Stream<Dependency> total(Stream<AtNode> answers) {
        Map<Key, Map<String, Integer>> sums =
                new TreeMap<>(Comparator.comparing(Key::namespace).thenComparing(Key::name));
        answers.forEach(one -> {
            Map<String, Integer> sum = sums.computeIfAbsent(new Key(one.name, one.namespace), _ -> new HashMap<>());
            one.subscribers.forEach((address, count) -> sum.merge(address, count, Integer::sum));
        });
        return sums.entrySet().stream()
                .map(each -> new Dependency(
                        each.getKey().name,
                        each.getKey().namespace,
                        each.getValue().values().stream()
                                .mapToInt(count -> Math.max(1, count))
                                .sum()));
    }
}
