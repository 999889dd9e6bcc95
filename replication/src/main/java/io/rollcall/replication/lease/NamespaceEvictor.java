package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which expired leases of one namespace end.
 *
 * <p>Self-preservation: if more than {@code SHARE} of its leases at this node would end within {@code WINDOW}, no lease
 * ends. A failed network is then more likely than the death of all these instances, and a stale entry does less harm
 * than a missing one. Up to {@code ALWAYS} leases may always end, so that self-preservation cannot block a small
 * fleet. When the number falls below the limit again, the remaining overdue leases get the time of one more renewal,
 * because clients reconnect one after another.
 *
 * <p>Drained leases count in no sum, because operators drain a host before they switch it off. They are still held with
 * the others, because a registration after an eviction ends a drain.
 */
public final class NamespaceEvictor {

    private static final double SHARE = 0.15;
    private static final int ALWAYS = 5;

    static final Duration WINDOW = Duration.ofSeconds(60);

    private static final String KEPT_REASON = "self-preservation.longest-hold has removed others; these stay until that"
            + " time is over for them and their application has a healthy instance";

    private final LeaseBook book;
    private final boolean selfPreservation;
    private final Evictor.Sparing sparing;

    private final OverdueLeases overdue = new OverdueLeases();
    /** Expired leases whose renewals may go to a silent node. */
    private final OverdueLeases waiting = new OverdueLeases();

    /** Overdue leases that stay although they are few, see {@link #keepRemaining}. */
    private final Set<Lease> kept = new HashSet<>();

    private final ArrayDeque<Long> evictedAt = new ArrayDeque<>();

    /** The last count of leases that end within {@link #WINDOW} and have missed a renewal. */
    private int missing;

    private boolean hasNewOverdue;
    private boolean released;

    private long lastTooMany;
    private Protection protection = Protection.NONE;

    NamespaceEvictor(LeaseBook book, boolean selfPreservation, Evictor.Sparing sparing) {
        this.book = book;
        this.selfPreservation = selfPreservation;
        this.sparing = sparing;
    }

    /** Begins a tick, and forgets the evictions that are older than {@link #WINDOW}. */
    void begin(long now) {
        hasNewOverdue = false;
        while (!evictedAt.isEmpty() && evictedAt.peek() < now - WINDOW.toNanos()) {
            evictedAt.remove();
        }
    }

    void add(Lease expired) {
        if (!waiting.contains(expired)) {
            overdue.add(expired);
            hasNewOverdue = true;
        }
    }

    /** Forgets a lease that was renewed, or removed from the {@link LeaseBook}. */
    void remove(Lease lease) {
        overdue.remove(lease);
        waiting.remove(lease);
        kept.remove(lease);
    }

    /**
     * Sets aside the expired leases that {@code sparing} protects, so that this tick does not end them. Takes back
     * those that it no longer protects.
     */
    void setAside() {
        for (Lease lease :
                waiting.stream().filter(each -> !sparing.spares(each)).toList()) {
            waiting.remove(lease);
            add(lease);
        }
        if (sparing.maySpareAny()) {
            for (Lease lease : overdue.stream().filter(sparing::spares).toList()) {
                overdue.remove(lease);
                waiting.add(lease);
            }
        }
    }

    /** The expired leases that stay, but are not part of the {@link #protection()}. */
    Stream<HeldKeys> spared() {
        return Stream.of(waiting.keys(), protection.active() ? HeldKeys.NONE : overdue.keys());
    }

    boolean hasOverdue() {
        return !overdue.isEmpty();
    }

    /**
     * Whether this tick must count the leases that have missed a renewal and will soon expire. Counting scans most
     * leases, so a tick avoids it where possible.
     *
     * <p>If enough leases have already expired to trigger self-preservation, the count cannot change the decision, and
     * only appears in a message. In that case, a tick counts only if more leases have expired or the last count was
     * above 0.
     */
    boolean needsMissing(int leases) {
        return selfPreservation
                && hasOverdue()
                && (hasNewOverdue
                        || missing > 0
                        || !isTooMany(overdue.undrained() + evictedAt.size(), leases + evictedAt.size()));
    }

    /** Whether nothing is left to remember. */
    boolean isIdle() {
        return overdue.isEmpty() && waiting.isEmpty() && evictedAt.isEmpty();
    }

    /**
     * Ends the expired leases, unless there are too many, and returns their instances.
     *
     * @param leases the number of the namespace's leases in the book, without the drained ones
     * @param missingNow how many of them end within {@link #WINDOW} and have missed a renewal
     */
    List<InstanceKey> decide(int leases, int missingNow, long now, long wallMillis) {
        missing = missingNow;
        if (overdue.isEmpty()) {
            hold("", wallMillis);
            released = false;
            return List.of();
        }
        int going = overdue.undrained() + evictedAt.size() + missing;
        int vouched = Math.max(going, leases + evictedAt.size());
        if (selfPreservation && !released) {
            boolean tooMany = isTooMany(going, vouched);
            lastTooMany = tooMany ? now : lastTooMany;
            if (tooMany || mayStillReturn(now)) {
                hold(reason(going, vouched), wallMillis);
                return List.of();
            }
        }
        List<InstanceKey> evicted = evict(now);
        if (overdue.stream().anyMatch(kept::contains)) {
            hold(KEPT_REASON, wallMillis);
        } else {
            protection = Protection.NONE;
        }
        return evicted;
    }

    /** Whether {@code going} of {@code vouched} leases are too many to end within {@code WINDOW}. */
    public static boolean isTooMany(int going, int vouched) {
        return going > ALWAYS && going > vouched * SHARE;
    }

    /** Whether the limit was exceeded so recently that live instances among the overdue may not have renewed yet. */
    private boolean mayStillReturn(long now) {
        return protection.active()
                && overdue.stream().anyMatch(lease -> now - lastTooMany < lease.renewalWithinNanos());
    }

    /** Includes the waiting leases whose silent node is released before the next tick. */
    void release() {
        released = hasOverdue() || !waiting.isEmpty();
    }

    boolean isReleased() {
        return released;
    }

    Protection protection() {
        return protection;
    }

    /** The expired leases of an application that self-preservation holds. */
    List<Lease> held(String application) {
        return protection.active() ? overdue.of(application) : List.of();
    }

    /** Updates the {@link #protection()} after held leases have ended. */
    void heldEnded() {
        if (protection.active()) {
            hold(protection.reason(), protection.sinceMillis());
        }
    }

    /** Holds the present leases even if they become few. */
    void keepRemaining() {
        overdue.stream().forEach(kept::add);
    }

    private static String reason(int going, int vouched) {
        String leases = going + " of " + vouched + " leases would expire within " + WINDOW.toSeconds() + " s";
        return isTooMany(going, vouched)
                ? leases + ". Self-preservation evicts no more than " + Math.max(ALWAYS, (int) (vouched * SHARE))
                        + " in that time, because a network fault is the more likely cause"
                : leases + ". Other held instances have just recovered, so these get time for one more heartbeat";
    }

    /** Reports the overdue leases as held, if there are any. */
    private void hold(String reason, long wallMillis) {
        Protection before = protection;
        HeldKeys held = overdue.keys();
        protection = held.isEmpty()
                ? Protection.NONE
                : new Protection(true, before.active() ? before.sinceMillis() : wallMillis, reason, held, List.of());
    }

    private List<InstanceKey> evict(long now) {
        if (released) {
            kept.clear();
        }
        List<InstanceKey> evicted = new ArrayList<>();
        for (Lease lease : overdue.stream()
                .filter(each -> released || !(kept.contains(each) || sparing.postpones(each)))
                .toList()) {
            overdue.remove(lease);
            if (book.expire(lease, now)) {
                evicted.add(lease.key());
                if (!released && !lease.isDrained()) {
                    evictedAt.add(now);
                }
            } else {
                book.file(lease);
            }
        }

        released = false;
        return evicted;
    }
}
