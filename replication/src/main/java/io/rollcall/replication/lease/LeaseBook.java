package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.wire.Namespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The leases of the instances whose home is this node. A renewal writes a single number. A wheel orders the leases by
 * due time. When the due time of a lease comes, the lease has expired or, if it was renewed meanwhile, is filed again.
 * A lease that ends or is replaced leaves the wheel at once, so clients that register repeatedly do not use more
 * memory.
 *
 * <p>Any thread may renew a lease; all other methods are guarded by the {@link io.rollcall.replication.replica.Replica}'s lock,
 * except where stated.
 */
public final class LeaseBook {
    /** Width of a slot of the wheel. It affects only how many leases are examined more than once. */
    private static final long SLOT_NANOS = Duration.ofMillis(100).toNanos();

    /** Up to this length, a lease is extended for late renewals. A client with a longer one may never renew. */
    private static final long LONGEST_EXTENDED_SECONDS = 600;

    private final ConcurrentHashMap<InstanceKey, Lease> leases = new ConcurrentHashMap<>();
    private final TreeMap<Long, Slot> wheel = new TreeMap<>();
    private final Map<Namespace, Integer> undrained = new HashMap<>();

    /**
     * The overdue leases that have since been renewed or removed. A tick examines only these, instead of all overdue
     * leases.
     */
    private final Queue<Lease> changedOverdue = new ConcurrentLinkedQueue<>();

    private final long mostNanos;
    private final boolean eurekaDouble;
    private volatile boolean hasHeardEurekaPeer;

    /** {@code eurekaDouble} extends a renewed lease by two durations, as a Eureka server does, up to {@code most}. */
    public LeaseBook(Duration most, boolean eurekaDouble) {
        this.mostNanos = most.toNanos();
        this.eurekaDouble = eurekaDouble;
    }

    /** Leases that are examined together. The slot begins at {@code number} times {@link #SLOT_NANOS}. */
    record Slot(long number, List<Lease> leases) {}

    public @Nullable Lease get(InstanceKey key) {
        return leases.get(key);
    }

    public int size() {
        return leases.size();
    }

    /** The number of leases in a namespace, without the drained ones. */
    int undrained(Namespace namespace) {
        return undrained.getOrDefault(namespace, 0);
    }

    private void count(Lease lease, int more) {
        if (!lease.isDrained()) {
            undrained.merge(
                    Namespace.of(lease.key()), more, (before, added) -> before + added == 0 ? null : before + added);
        }
    }

    private void removed(Lease lease) {
        count(lease, -1);
        takeOut(lease);
        noteIfOverdue(lease);
    }

    private void noteIfOverdue(Lease lease) {
        if (lease.takeOverdueMark()) {
            changedOverdue.add(lease);
        }
    }

    /**
     * Reports the leases from {@link #takeDue} that have since been renewed or removed. Renewed leases return to the
     * timing wheel.
     */
    void takeNoLongerDue(long now, Consumer<Lease> action) {
        for (Lease lease = changedOverdue.poll(); lease != null; lease = changedOverdue.poll()) {
            if (!isCurrent(lease)) {
                action.accept(lease);
            } else if (!lease.markIfOverdue(now)) {
                file(lease);
                action.accept(lease);
            }
        }
    }

    /** See {@link Lease#forwardedByEurekaPeer}. The lease need not be in this book. Any thread may call this. */
    public void forwardedByEurekaPeer(Lease lease, long lastRequest) {
        hasHeardEurekaPeer = true;
        lease.forwardedByEurekaPeer(lastRequest);
    }

    /** Whether a Eureka peer has ever forwarded a request to this node. Any thread may call this. */
    public boolean hasHeardEurekaPeer() {
        return hasHeardEurekaPeer;
    }

    /** All leases, for reports. Any thread may iterate over them. */
    public Collection<Lease> all() {
        return leases.values();
    }

    /** Creates a lease that this book does not contain. {@code heardAt} is 0 if no request arrived here. */
    public Lease create(
            InstanceKey key, LeaseTerms terms, long heardAt, long registeredAtMillis, long serviceUpAtMillis) {
        return new Lease(
                key, durationNanos(terms), terms.renewalSeconds(), heardAt, registeredAtMillis, serviceUpAtMillis);
    }

    /** How long a lease with these terms lasts after a registration. */
    public long durationNanos(LeaseTerms terms) {
        return Math.min(Duration.ofSeconds(keptSeconds(terms)).toNanos(), mostNanos);
    }

    /**
     * Returns the lease duration to apply. Widespread tutorials set it equal to the renewal interval, so a renewal half
     * a second late would find its instance evicted; such a lease lasts two intervals. A shorter duration is kept: the
     * interval is then usually a default that the client does not use.
     */
    private static long keptSeconds(LeaseTerms terms) {
        long twoIntervals = 2L * terms.renewalSeconds();
        boolean missesLateRenewals =
                terms.durationSeconds() >= terms.renewalSeconds() && terms.durationSeconds() < twoIntervals;
        return missesLateRenewals
                ? Math.max(terms.durationSeconds(), Math.min(twoIntervals, LONGEST_EXTENDED_SECONDS))
                : terms.durationSeconds();
    }

    /** Adds a lease to this book: this node has become the home of its instance. */
    public void adopt(Lease lease) {
        Lease replaced = leases.put(lease.key(), lease);
        if (replaced != lease) {
            count(lease, 1);
        }
        if (replaced != null && replaced != lease) {
            // Another thread may still hold the replaced lease; its renewal must fail instead of reporting success.
            replaced.end();
            removed(replaced);
        }
        lease.setHome(true);
        file(lease);
    }

    /** Records whether the instance is out of service. The lease must be in this book. */
    public void setDrained(Lease lease, boolean isDrained) {
        if (lease.isDrained() != isDrained) {
            count(lease, -1);
            lease.setDrained(isDrained);
            count(lease, 1);
        }
    }

    public void release(Lease lease) {
        lease.setHome(false);
        if (leases.remove(lease.key(), lease)) {
            removed(lease);
        }
    }

    /** Replaces a lease. Carries over its completed renewals; later ones fail and look up the new lease. */
    public void replace(Lease before, Lease as) {
        release(before);
        before.end();
        as.copySendersFrom(before);
        if (before.renewedAt() > as.renewedAt()) {
            as.renew(before.renewedAt());
        }
    }

    /** Renews a lease, and returns false if it has ended. Any thread may call this method. */
    public boolean renew(Lease lease, long now) {
        boolean isRenewed = lease.renew(now + datedAhead(lease));
        noteIfOverdue(lease);
        return isRenewed;
    }

    /** Nanoseconds by which renewals are dated ahead to double a lease. */
    private long datedAhead(Lease lease) {
        if (!eurekaDouble) {
            return 0;
        }
        long duration = lease.duration().toNanos();
        return Math.min(duration, mostNanos - duration);
    }

    /** When a lease was last renewed here. With doubled leases, the result is too early after a registration. */
    public long lastRenewal(Lease lease) {
        return lease.renewedAt() - datedAhead(lease);
    }

    /** How long a lease lasts after a renewal. */
    public Duration lifetime(Lease lease) {
        return lease.duration().plusNanos(datedAhead(lease));
    }

    /** The same for a lease with these terms. */
    public Duration lifetime(LeaseTerms terms) {
        long duration = Duration.ofSeconds(keptSeconds(terms)).toNanos();
        return Duration.ofNanos(Math.min(eurekaDouble ? 2 * duration : duration, mostNanos));
    }

    /** Ends the lease of an instance that is removed for a reason other than expiry. */
    public void end(InstanceKey key) {
        Lease lease = leases.remove(key);
        if (lease != null) {
            lease.end();
            removed(lease);
        }
    }

    boolean isCurrent(Lease lease) {
        return leases.get(lease.key()) == lease;
    }

    /** The earliest time at which a lease must be examined. */
    long dueAt() {
        if (!changedOverdue.isEmpty()) {
            return 0;
        }

        return wheel.isEmpty() ? Long.MAX_VALUE : wheel.firstKey() * SLOT_NANOS;
    }

    /** Removes the expired leases from the wheel. They return to it through {@link #takeNoLongerDue}. */
    List<Lease> takeDue(long now) {
        List<Lease> due = new ArrayList<>();
        List<Lease> left = new ArrayList<>();
        while (!wheel.isEmpty() && wheel.firstKey() * SLOT_NANOS <= now) {
            for (Lease lease : wheel.pollFirstEntry().getValue().leases()) {
                lease.slotRemoved();
                if (isCurrent(lease)) {
                    (lease.markIfOverdue(now) ? due : left).add(lease);
                }
            }
        }
        // Filed after the loop, because some leases belong in the current slot again.
        left.forEach(this::file);
        return due;
    }

    void file(Lease lease) {
        if (lease.isFiled()) {
            return;
        }
        lease.fileIn(wheel.computeIfAbsent(lease.dueAt() / SLOT_NANOS, number -> new Slot(number, new ArrayList<>())));
    }

    /** Removes a lease from its slot. An empty slot would use memory until its time comes. */
    private void takeOut(Lease lease) {
        Slot emptied = lease.takeOut();
        if (emptied != null) {
            wheel.remove(emptied.number());
        }
    }

    /** Ends a lease if it has expired, and returns whether it had. */
    public boolean expire(Lease lease, long now) {
        if (!lease.endIfExpired(now)) {
            return false;
        }
        if (leases.remove(lease.key(), lease)) {
            removed(lease);
        }
        return true;
    }

    /** Number of leases in the wheel, which must not include replaced ones. */
    int filed() {
        return wheel.values().stream().mapToInt(slot -> slot.leases().size()).sum();
    }

    /** Number of slots in the wheel, none of which is empty. */
    int slots() {
        return wheel.size();
    }

    /** Counts, by namespace, the leases that end within {@code horizon} and have already missed a renewal. */
    Map<Namespace, Integer> missingRenewals(long now, Duration horizon) {
        long until = now + horizon.toNanos();
        return wheel.headMap(until / SLOT_NANOS, true).values().stream()
                .flatMap(slot -> slot.leases().stream())
                .filter(lease -> lease.dueAt() <= until && lease.isRenewalMissing(now) && isCurrent(lease))
                .collect(Collectors.toMap(lease -> Namespace.of(lease.key()), lease -> 1, Integer::sum));
    }
}
