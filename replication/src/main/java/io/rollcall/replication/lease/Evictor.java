package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides at each tick which leases end. Each namespace has its own {@link NamespaceEvictor}, so that the instances that
 * die in one neither start nor prevent self-preservation in another.
 *
 * <p>Guarded by the {@link io.rollcall.replication.replica.Replica}'s lock; any thread may ask for the protection.
 */
public final class Evictor {

    /** Above this number of leases, missed renewals are counted once per {@link #PAUSE} instead of at each tick. */
    private static final int MANY = 10_000;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final LeaseBook book;
    private final boolean selfPreservation;
    private final Sparing sparing;

    /** The namespaces with expired or recently evicted leases. */
    private final TreeMap<Namespace, NamespaceEvictor> namespaces = new TreeMap<>();

    private long lastLook;
    private volatile SortedMap<Namespace, Protection> active = new TreeMap<>();
    private volatile Protection all = Protection.NONE;

    /** The sets from which {@link #expired} was last joined. */
    private List<HeldKeys> expiredParts = List.of();

    private volatile HeldKeys expired = HeldKeys.NONE;

    /** Finds leases that must not end, because their renewals may go to a silent node. */
    public interface Sparing {
        boolean spares(Lease lease);

        /** Returns false if {@link #spares} is false for all leases, so that the caller can skip them. */
        default boolean maySpareAny() {
            return true;
        }

        /** Whether a lease must not end yet, although it counts as expired for self-preservation. */
        default boolean postpones(Lease lease) {
            return false;
        }
    }

    public Evictor(LeaseBook book, boolean selfPreservation, Sparing sparing) {
        this.book = book;
        this.selfPreservation = selfPreservation;
        this.sparing = sparing;
    }

    /** The earliest time at which a tick has work to do. */
    public long dueAt() {
        return namespaces.isEmpty() ? book.dueAt() : 0;
    }

    /** Ends the expired leases, unless there are too many, and returns their instances. */
    public List<InstanceKey> tick(long now, long wallMillis) {
        if (now < dueAt()) {
            return List.of();
        }

        if (book.size() > MANY
                && now - lastLook < PAUSE.toNanos()
                && namespaces.values().stream().noneMatch(NamespaceEvictor::isReleased)) {
            return List.of();
        }
        forgetNoLongerDue(now);
        namespaces.values().forEach(each -> each.begin(now));
        List<InstanceKey> evicted = new ArrayList<>();
        for (Lease due : book.takeDue(now)) {
            if (due.isUnconfirmed() && book.expire(due, now)) {
                evicted.add(due.key());
                continue;
            }
            namespaces
                    .computeIfAbsent(
                            Namespace.of(due.key()), first -> new NamespaceEvictor(book, selfPreservation, sparing))
                    .add(due);
        }
        namespaces.values().forEach(NamespaceEvictor::setAside);
        boolean isAnyOverdue = namespaces.values().stream().anyMatch(NamespaceEvictor::hasOverdue);
        lastLook = isAnyOverdue ? now : lastLook;
        boolean needsMissing = namespaces.entrySet().stream()
                .anyMatch(each -> each.getValue().needsMissing(book.undrained(each.getKey())));
        Map<Namespace, Integer> missing = needsMissing ? book.missingRenewals(now, NamespaceEvictor.WINDOW) : Map.of();

        namespaces.forEach((namespace, each) -> evicted.addAll(
                each.decide(book.undrained(namespace), missing.getOrDefault(namespace, 0), now, wallMillis)));
        namespaces.values().removeIf(NamespaceEvictor::isIdle);
        report();
        return Collections.unmodifiableList(evicted);
    }

    private void forgetNoLongerDue(long now) {
        book.takeNoLongerDue(now, lease -> {
            NamespaceEvictor evictor = namespaces.get(Namespace.of(lease.key()));
            if (evictor != null) {
                evictor.remove(lease);
            }
        });
    }

    private void report() {
        SortedMap<Namespace, Protection> now = new TreeMap<>();
        namespaces.forEach((namespace, each) -> now.put(namespace, each.protection()));
        now.values().removeIf(protection -> !protection.active());
        if (!now.equals(active)) {
            all = now.isEmpty() ? Protection.NONE : joined(now);
        }
        active = now;
        List<HeldKeys> parts = Stream.concat(
                        Stream.of(all.held()), namespaces.values().stream().flatMap(NamespaceEvictor::spared))
                .toList();
        if (!parts.equals(expiredParts)) {
            expired = HeldKeys.joined(parts);
        }
        expiredParts = parts;
    }

    /** Gives the reason of the namespace that has been protected longest. */
    private static Protection joined(SortedMap<Namespace, Protection> active) {
        Map.Entry<Namespace, Protection> first = Collections.min(
                active.entrySet(),
                Comparator.comparingLong(each -> each.getValue().sinceMillis()));
        String where = first.getKey().isPublic() ? "" : "in the namespace " + first.getKey() + ", ";
        HeldKeys held =
                HeldKeys.joined(active.values().stream().map(Protection::held).toList());
        return new Protection(
                true, first.getValue().sinceMillis(), where + first.getValue().reason(), held, List.of());
    }

    /** Releases the held leases of a namespace on an operator's request: the next tick evicts them. */
    public void release(Namespace namespace) {
        NamespaceEvictor evictor = namespaces.get(namespace);
        if (evictor != null) {
            evictor.release();
        }
    }

    /** The instances that stay although their lease has expired: the protected ones and the spared ones. */
    public HeldKeys expired() {
        return expired;
    }

    /** The protection of all namespaces together. */
    public Protection protection() {
        return all;
    }

    public Protection protection(Namespace namespace) {
        return active.getOrDefault(namespace, Protection.NONE);
    }

    /** The expired leases of an application that self-preservation holds. */
    public List<Lease> held(String application) {
        NamespaceEvictor evictor = namespaces.get(Namespace.ofStored(application));
        return evictor == null ? List.of() : evictor.held(application);
    }

    /**
     * Ends a held lease, unless it has ended or has just been renewed. This does not count towards the limit. Call
     * {@link #heldEnded} after the last one.
     */
    public boolean endHeld(Lease lease, long now) {
        return book.isCurrent(lease) && book.expire(lease, now);
    }

    /**
     * Updates the protection after held leases have ended.
     *
     * @param timedOut the namespaces in which a time limit ended some. Their other leases stay held even if they are
     *     few now: the last instances of other applications would otherwise follow
     */
    public void heldEnded(long now, Set<Namespace> timedOut) {
        forgetNoLongerDue(now);
        namespaces.forEach((namespace, each) -> {
            each.heldEnded();
            if (timedOut.contains(namespace)) {
                each.keepRemaining();
            }
        });
        report();
    }
}
