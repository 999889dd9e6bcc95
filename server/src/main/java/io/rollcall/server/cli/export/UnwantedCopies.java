package io.rollcall.server.cli.export;

import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The copies of one service that Nacos lists although this export does not want them. Not thread-safe. */
final class UnwantedCopies {
    /** Nacos's lists and a second export both lag, so a copy counts only if it stays for this time. */
    private static final Duration TOLERATED = ConnectionCopies.SHORT_PERIOD;

    private Map<String, Long> firstSeenNanos = Map.of();
    private long listedNanos;

    /** Notes the unwanted copies of the latest list. */
    void listed(Stream<NacosInstance> copies, long nowNanos) {
        Map<String, Long> next = new TreeMap<>();
        copies.forEach(copy -> next.put(copy.id(), firstSeenNanos.getOrDefault(copy.id(), nowNanos)));
        firstSeenNanos = next;
        listedNanos = nowNanos;
    }

    boolean isEmpty() {
        return firstSeenNanos.isEmpty();
    }

    boolean hasStayed(String id, Duration time) {
        return listedNanos - firstSeenNanos.getOrDefault(id, listedNanos) >= time.toNanos();
    }

    Optional<String> problem(String advice) {
        List<String> ids = firstSeenNanos.keySet().stream()
                .filter(id -> hasStayed(id, TOLERATED))
                .toList();
        String more = ids.size() > 1 ? " and " + (ids.size() - 1) + " more" : "";
        return ids.stream()
                .findFirst()
                .map(id -> id + more + ": Nacos still lists a copy of an instance that is drained or gone. " + advice);
    }
}
