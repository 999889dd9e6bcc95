package io.rollcall.server.registry.holds;

import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.registry.holds.Groups.Held;
import io.rollcall.server.registry.view.ApplicationView;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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

    /** Longer than keepalive and probes with their default interval need to reach each instance. */
    private static final Duration AFTER_PROBES = Duration.ofSeconds(5);

    private final Groups groups = new Groups();

    /** When the wait of each instance began, in nanoseconds. */
    private final Map<String, Long> waitingSince = new HashMap<>();

    /** The ids whose wait is over. */
    private final Set<String> waited = new HashSet<>();

    private Set<String> skipped = Set.of();
    private Set<String> changed = new HashSet<>();
    private Set<String> unwritten = Set.of();
    private Skipping skipping = Skipping.ON;
    private Duration probeInterval = Duration.ZERO;

    /** Whether the result stays the same until an input changes. */
    private boolean isSettled;

    /** For how long half of its group must renew before an instance without a conclusive reason is skipped. */
    static Duration waitBeforeSkip(HoldReason reason, Duration lease, Duration probeInterval) {
        Duration halfLease = lease.dividedBy(2);
        Duration afterProbes = Collections.max(List.of(AFTER_PROBES, probeInterval.plusSeconds(2)));
        return reason == HoldReason.UNREACHABLE && halfLease.compareTo(afterProbes) > 0 ? afterProbes : halfLease;
    }

    private long waitNanos(Held held) {
        return waitBeforeSkip(held.reason(), held.lease(), probeInterval).toNanos();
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

    /** The ids whose wait is over, although their records did not say so at the last advance. */
    Set<String> unwritten() {
        return unwritten;
    }

    /** Begins and ends waits and skips. */
    void advance(@Nullable ApplicationView now, HoldEvidence known, Skipping when, Duration interval, long nanos) {
        probeInterval = interval;
        if (!groups.update(now, known) && isSettled && skipping == when) {
            return;
        }
        skipping = when;
        for (String id : known.waited()) {
            Held held = groups.held().get(id);
            if (held != null && waited.add(id)) {
                waitingSince.put(id, nanos - waitNanos(held));
            }
        }
        forgetUnheld();
        Map<Long, Integer> counted = countHeld(nanos);
        groups.held().forEach((id, held) -> {
            if (!waited.contains(id)) {
                advanceWait(id, held, counted.getOrDefault(held.group(), 0), nanos);
            }
        });
        unwritten = waited.stream().filter(id -> !known.waited().contains(id)).collect(Collectors.toSet());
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
        return waited.contains(id) && nanos - waitingSince.getOrDefault(id, nanos) >= waitNanos(held) + COUNTED_NANOS;
    }

    private void advanceWait(String id, Held held, int heldInGroup, long nanos) {
        int renewing = groups.renewing(held.group());
        boolean mayWait = switch (skipping) {
            case AT_ONCE -> true;
            case ON -> renewing > 0 && 2 * renewing >= groups.living(held.group()) + heldInGroup;
            case CUT_OFF, NEVER -> false;
        };
        if (!mayWait || held.reason().isConclusive()) {
            waitingSince.remove(id);
        } else if (nanos - waitingSince.computeIfAbsent(id, first -> nanos) >= waitNanos(held)
                || skipping == Skipping.AT_ONCE) {
            waited.add(id);
        }
    }

    private void select() {
        Set<String> now = new HashSet<>();
        groups.held().forEach((id, held) -> {
            boolean needsNoWait = waited.contains(id) || held.reason() == HoldReason.REOPENED;
            boolean isDue = held.reason().isConclusive() || (needsNoWait && groups.living(held.group()) > 0);
            if (isDue && held.isUp()) {
                now.add(id);
            }
        });
        if (!now.equals(skipped)) {
            changed.addAll(IdSets.differing(skipped, now));
            skipped = now;
        }
    }
}
