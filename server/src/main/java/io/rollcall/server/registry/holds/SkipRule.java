package io.rollcall.server.registry.holds;

import io.rollcall.server.registry.holds.Groups.Held;
import io.rollcall.server.registry.view.ApplicationView;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which held instances of one application get no calls.
 *
 * <p>A {@linkplain HoldReason#isConclusive conclusive} reason skips an instance at once. Any other needs a wait, during
 * which at least half of the instance's {@linkplain Groups group} renews without a break. Leases end, and clients return,
 * over one renewal interval. So without the wait, a fault of all clients would double the load on half of them.
 *
 * <p>After the wait, the skip lasts as long as the hold. It is only suspended while the whole group is held.
 * Guarded by {@link SkippingViews}.
 */
final class SkipRule {
    /** A skipped instance counts in its group for this long, or a spreading partition could leave one instance with all calls. */
    private static final long COUNTED_NANOS = Duration.ofMinutes(10).toNanos();

    private final Groups groups = new Groups();

    /** When the wait of each instance began, in nanoseconds. */
    private final Map<String, Long> waitingSince = new HashMap<>();

    /** The ids whose wait is over. */
    private final Set<String> waited = new HashSet<>();

    private Set<String> skipped = Set.of();
    private Set<String> changed = new HashSet<>();
    private Start start = Start.AFTER_WAIT;

    /** Whether the result stays the same until an input changes. */
    private boolean isSettled;

    /** When a skip without a conclusive reason begins. */
    enum Start {
        AT_ONCE,
        AFTER_WAIT,
        NEVER
    }

    /** The result never changes, so callers may keep it. */
    Set<String> skipped() {
        return skipped;
    }

    /** Returns the ids whose skip has begun or ended since the last call, even if it has changed back. */
    Set<String> takeChanged() {
        Set<String> ids = changed;
        changed = new HashSet<>();
        return ids;
    }

    int finishedWaits() {
        return waited.size();
    }

    @Nullable
    SkipWait waitOf(String id, long nanos) {
        Long since = waitingSince.get(id);
        return since == null ? null : new SkipWait(Duration.ofNanos(nanos - since), waited.contains(id));
    }

    /**
     * Begins and ends waits and skips.
     *
     * @param inherited the waits that began at a peer or before a restart, by id
     */
    void advance(
            @Nullable ApplicationView now,
            HoldEvidence known,
            Start nowStart,
            Map<String, SkipWait> inherited,
            long nanos) {
        if (!groups.update(now, known) && isSettled && start == nowStart && inherited.isEmpty()) {
            return;
        }
        start = nowStart;
        inherited.forEach((id, wait) -> {
            waitingSince.put(id, nanos - wait.elapsed().toNanos());
            if (wait.isOver()) {
                waited.add(id);
            }
        });
        forgetUnheld();
        Map<Long, Integer> counted = countHeld(nanos);
        groups.held().forEach((id, held) -> {
            if (!waited.contains(id)) {
                advanceWait(id, held, counted.getOrDefault(held.group(), 0), nanos);
            }
        });
        isSettled = waited.size() == groups.held().size()
                || groups.held().entrySet().stream()
                        .allMatch(each -> !waitingSince.containsKey(each.getKey())
                                || hasLeftGroup(each.getKey(), each.getValue(), nanos));
        select();
    }

    /** Applies a changed list before a reader sees it: a group may have lost its last living instance, or gained one. */
    void recheck(@Nullable ApplicationView now) {
        if (groups.update(now)) {
            isSettled = false;
            forgetUnheld();
            select();
        }
    }

    private void forgetUnheld() {
        waitingSince.keySet().retainAll(groups.held().keySet());
        waited.retainAll(groups.held().keySet());
    }

    private Map<Long, Integer> countHeld(long nanos) {
        Map<Long, Integer> counts = new HashMap<>();
        groups.held().forEach((id, held) -> {
            if (held.isUp() && !held.reason().isConclusive() && !hasLeftGroup(id, held, nanos)) {
                counts.merge(held.group(), 1, Integer::sum);
            }
        });
        return counts;
    }

    private boolean hasLeftGroup(String id, Held held, long nanos) {
        return waited.contains(id) && nanos - waitingSince.getOrDefault(id, nanos) >= held.waitNanos() + COUNTED_NANOS;
    }

    private void advanceWait(String id, Held held, int heldInGroup, long nanos) {
        int renewing = groups.renewing(held.group());
        boolean mayWait =
                switch (start) {
                    case AT_ONCE -> true;
                    case AFTER_WAIT -> renewing > 0 && 2 * renewing >= groups.living(held.group()) + heldInGroup;
                    case NEVER -> false;
                };
        if (!mayWait || !held.isCertain() || held.reason().isConclusive()) {
            waitingSince.remove(id);
        } else if (nanos - waitingSince.computeIfAbsent(id, first -> nanos) >= held.waitNanos()
                || start == Start.AT_ONCE) {
            waited.add(id);
        }
    }

    private void select() {
        Set<String> now = new HashSet<>();
        groups.held().forEach((id, held) -> {
            boolean needsNoWait = waited.contains(id) || held.reason() == HoldReason.REOPENED;
            boolean isDue = held.reason().isConclusive() || (needsNoWait && groups.living(held.group()) > 0);
            if (isDue && held.isUp() && held.isCertain()) {
                now.add(id);
            }
        });
        if (!now.equals(skipped)) {
            changed.addAll(IdSets.differing(skipped, now));
            skipped = now;
        }
    }
}
