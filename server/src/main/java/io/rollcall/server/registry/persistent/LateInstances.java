package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.access.VipRules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Finds the ephemeral instances that this node admitted only because it lacked an operator's entry. Only the admitting
 * node knows the account and the time, so no other instance is ever suspected. Times are wall milliseconds. Thread-safe.
 *
 * <p>A late instance stays if this node restarts before it has caught up, and can stay if the entry changes meanwhile.
 * An earlier instance counts as late if it registers again at a node that lacks both the instance and the entry.
 */
final class LateInstances {
    /** The heap of a note: its entry in the map and its time. The registry counts the key. */
    private static final int NOTE_BYTES = 64;

    /** The notes may grow by this number and a sixteenth between two sweeps. */
    private static final int SPARE_NOTES = 1_024;

    /** When a login that is no operator gave each instance its addresses at this node. */
    private final Map<InstanceKey, Long> admittedAt = new ConcurrentHashMap<>();

    private final AtomicLong lastAdmission = new AtomicLong();
    private volatile int notesAfterSweep;

    /** The earliest known time since which each stored application name has had an operator's entry. */
    private final Map<String, Long> reservedAt = new ConcurrentHashMap<>();

    void admitted(InstanceKey key, long at) {
        admittedAt.put(key, at);
        lastAdmission.accumulateAndGet(at, Math::max);
    }

    long bytes() {
        return (long) admittedAt.size() * NOTE_BYTES;
    }

    void forgetEnded(Predicate<InstanceKey> isLive) {
        if (admittedAt.size() > notesAfterSweep + notesAfterSweep / 16 + SPARE_NOTES) {
            admittedAt.keySet().removeIf(isLive.negate());
            notesAfterSweep = admittedAt.size();
        }
    }

    /** Records an operator's entry, and returns the instances that may have become late by it. */
    List<InstanceKey> reserved(String application, long at) {
        Long known = reservedAt.get(application);
        if (known != null && known <= at) {
            return List.of();
        }
        reservedAt.put(application, at);
        return lastAdmission.get() <= at
                ? List.of()
                : admittedAt.entrySet().stream()
                        .filter(note -> note.getValue() > at)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    void released(String application) {
        reservedAt.remove(application);
    }

    boolean isLate(Instance instance) {
        Long at = admittedAt.get(instance.key());
        return at != null
                && !reservedAt.isEmpty()
                && VipRules.names(instance).anyMatch(name -> reservedAt.getOrDefault(name.text(), at) < at);
    }
}
