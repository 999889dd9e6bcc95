package io.rollcall.server.liveness.crashes;

import static io.rollcall.server.liveness.crashes.Evidence.SECOND;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.Replica;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Counts the instances of this home by {@link PortCoverage}. A count examines all, so it is reused for a second for each
 * 1,000 instances, and at most for a minute. Thread-safe.
 */
final class CoverageCount {
    private static final int MOST_EXAMPLES = 3;
    private static final Comparator<InstanceKey> BY_NAME =
            Comparator.comparing(InstanceKey::app).thenComparing(InstanceKey::id);

    private final Replica replica;
    private final ClientRequests requests;
    private volatile @Nullable Count lastCount;

    /** @param examples the first instances by name in each state but {@link PortCoverage#COVERED} */
    record Count(Map<String, Integer> byLabel, Map<String, NavigableSet<InstanceKey>> examples, long validUntil) {}

    CoverageCount(Replica replica, ClientRequests requests) {
        this.replica = replica;
        this.requests = requests;
    }

    Count current() {
        long now = requests.now();
        Count last = lastCount;
        if (last != null && now - last.validUntil < 0) {
            return last;
        }
        Map<PortCoverage, Integer> counts = new EnumMap<>(PortCoverage.class);
        Map<String, NavigableSet<InstanceKey>> examples = new TreeMap<>();
        List<InstanceKey> own = replica.leases().ownInstances();
        for (InstanceKey key : own) {
            TrackedInstance instance = requests.get(key);
            PortCoverage state = instance == null ? PortCoverage.UNTRACKED : instance.coverage();
            counts.merge(state, 1, Integer::sum);
            if (state != PortCoverage.COVERED) {
                NavigableSet<InstanceKey> first =
                        examples.computeIfAbsent(state.label(), label -> new TreeSet<>(BY_NAME));
                if (first.add(key) && first.size() > MOST_EXAMPLES) {
                    first.pollLast();
                }
            }
        }
        Map<String, Integer> byLabel = new LinkedHashMap<>();
        for (PortCoverage each : PortCoverage.values()) {
            byLabel.put(each.label(), counts.getOrDefault(each, 0));
        }
        Count count = new Count(
                Collections.unmodifiableMap(byLabel), examples, now + Math.min(own.size() / 1_000, 60) * SECOND);
        lastCount = count;
        return count;
    }
}
