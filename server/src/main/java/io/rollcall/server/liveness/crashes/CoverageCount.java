package io.rollcall.server.liveness.crashes;

import static io.rollcall.server.liveness.crashes.Evidence.SECOND;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.Replica;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the instances of this home by {@link PortCoverage}. A count examines all, so it is reused for a second for each
 * 1,000 instances, and at most for a minute. Thread-safe.
 */
final class CoverageCount {
    private final Replica replica;
    private final ClientRequests requests;
    private volatile @Nullable Count lastCount;

    private record Count(Map<String, Integer> byLabel, long validUntil) {}

    CoverageCount(Replica replica, ClientRequests requests) {
        this.replica = replica;
        this.requests = requests;
    }

    Map<String, Integer> byLabel() {
        long now = requests.now();
        Count last = lastCount;
        if (last != null && now - last.validUntil < 0) {
            return last.byLabel;
        }
        Map<PortCoverage, Integer> counts = new EnumMap<>(PortCoverage.class);
        List<InstanceKey> own = replica.leases().ownInstances();
        for (InstanceKey key : own) {
            TrackedInstance instance = requests.get(key);
            counts.merge(instance == null ? PortCoverage.UNTRACKED : instance.coverage(), 1, Integer::sum);
        }
        Map<String, Integer> byLabel = new LinkedHashMap<>();
        for (PortCoverage each : PortCoverage.values()) {
            byLabel.put(each.label(), counts.getOrDefault(each, 0));
        }
        lastCount = new Count(Collections.unmodifiableMap(byLabel), now + Math.min(own.size() / 1_000, 60) * SECOND);
        return byLabel;
    }
}
