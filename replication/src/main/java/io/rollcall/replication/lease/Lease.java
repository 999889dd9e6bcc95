package io.rollcall.replication.lease;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The lease of one instance, renewed by what this node receives from it. At the instance's home, this lease alone
 * decides when the instance is evicted. At other nodes, it shows whether the instance is alive if the home evicts it by
 * mistake.
 *
 * <p>Any thread may renew a lease. Only the owner of the {@link LeaseBook} ends it, once. A renewal after the end
 * returns false, so no client receives a success for an instance that is being evicted.
 */
public final class Lease {
    private static final AtomicLongFieldUpdater<Lease> STATE = AtomicLongFieldUpdater.newUpdater(Lease.class, "state");

    private final InstanceKey key;
    private final long durationNanos;
    private final int renewalSeconds;
    private final long registeredAtMillis;
    private final long serviceUpAtMillis;

    /** The last renewal; after the lease has ended, its bitwise complement, which is negative. */
    private volatile long state;

    /** Whether this node is the instance's home. Written only by the owner of the book. */
    private volatile boolean home;

    /**
     * Whether an import or an operator started this lease, and no client has renewed it. Self-preservation ignores such
     * a lease.
     */
    private volatile boolean unconfirmed;
    /** Whether the last renewal came from a read of a Eureka server's list, and not from a request. */
    private volatile boolean copied;

    /** Whether the instance's statement is from a last list, and its client has not been asked for the present one. */
    private volatile boolean needsRegistration;

    /** Whether the {@link LeaseBook} has found this lease expired, and must be notified of its renewal or removal. */
    private volatile boolean overdue;

    /** Whether a Eureka peer has ever forwarded a request of this instance to this node. */
    private volatile boolean forwardedBefore;

    /** Whether a Eureka peer has forwarded a request since this node last read the instance from a server's list. */
    private volatile boolean forwardedSinceCopy;

    /** Time of the last direct request of the instance; maintained only after a Eureka peer has forwarded one. */
    private volatile long lastDirectAt;

    /** When this node last reported a Eureka peer's renewal to the home. Accessed only by the owner of the book. */
    private long lastForwardAt;

    /** The slot of the book's wheel that contains this lease, and the index there. Accessed only by the owner. */
    private LeaseBook.@Nullable Slot slot;

    private int place;

    /** Whether the instance is out of service, so that its end is expected. Accessed only by the owner of the book. */
    private boolean drained;

    /** Null if this node did not see the first registration of the instance. Accessed only by the owner of the book. */
    private @Nullable Arrival arrival;

    /** Accessed only by the owner of the book. */
    private List<RenewalRoute> routes = List.of();

    /** Null unless a renewal has made this node the home. Accessed only by the owner of the book. */
    private @Nullable Takeover takeover;

    /** When an earlier home last vouched for the instance; 0 if none has. Written only by the owner of the book. */
    private volatile long formerVouchAt;

    /** The former home of an instance, and the time of the renewal by which this node replaced it. */
    public record Takeover(NodeId from, long at) {}

    Lease(
            InstanceKey key,
            long durationNanos,
            int renewalSeconds,
            long now,
            long registeredAtMillis,
            long serviceUpAtMillis) {
        this.key = key;
        this.durationNanos = durationNanos;
        this.renewalSeconds = renewalSeconds;
        this.state = now;
        this.registeredAtMillis = registeredAtMillis;
        this.serviceUpAtMillis = serviceUpAtMillis;
    }

    /** Creates the lease of an entry that sends no heartbeats. No book contains it, and it never ends. */
    public static Lease permanent(InstanceKey key, long registeredAtMillis, long serviceUpAtMillis) {
        return new Lease(key, Long.MAX_VALUE, Integer.MAX_VALUE, 0, registeredAtMillis, serviceUpAtMillis);
    }

    public boolean isPermanent() {
        return durationNanos == Long.MAX_VALUE;
    }

    public InstanceKey key() {
        return key;
    }

    /** Start of the lease in milliseconds since the epoch by this node's clock; for display only. */
    public long registeredAtMillis() {
        return registeredAtMillis;
    }

    /** When the instance was first UP, in milliseconds since the epoch by this node's clock; 0 if it never was. */
    public long serviceUpAtMillis() {
        return serviceUpAtMillis;
    }

    /** Whether this node is the home of the instance: only the home vouches for it and evicts it. */
    public boolean isHome() {
        return home;
    }

    void setHome(boolean isHome) {
        home = isHome;
    }

    boolean isDrained() {
        return drained;
    }

    void setDrained(boolean isDrained) {
        drained = isDrained;
    }

    public void markUnconfirmed() {
        unconfirmed = true;
    }

    public boolean isUnconfirmed() {
        return unconfirmed;
    }

    public void markCopied() {
        copied = true;
        forwardedSinceCopy = false;
    }

    public boolean isCopied() {
        return copied;
    }

    public boolean needsRegistration() {
        return needsRegistration;
    }

    public void setNeedsRegistration(boolean needs) {
        needsRegistration = needs;
    }

    public @Nullable Arrival arrival() {
        return arrival;
    }

    public void setArrival(@Nullable Arrival newArrival) {
        arrival = newArrival;
    }

    /** When the instance first registered, by the {@link ActiveClock}; 0 if that is unknown. */
    public long arrivedAt() {
        return arrival == null ? 0 : arrival.at();
    }

    /** Marks the lease as overdue if it has expired, and returns whether it has. Later renewals see the mark. */
    boolean markIfOverdue(long now) {
        if (dueAt() > now) {
            return false;
        }
        overdue = true;
        // Check again, because a concurrent renewal may have arrived before the mark was set.
        return dueAt() <= now;
    }

    /** Removes the mark, and returns whether it was set. */
    boolean takeOverdueMark() {
        if (!overdue) {
            return false;
        }
        overdue = false;
        return true;
    }

    boolean isFiled() {
        return slot != null;
    }

    void fileIn(LeaseBook.Slot in) {
        slot = in;
        place = in.leases().size();
        in.leases().add(this);
    }

    /** Removes the lease from its slot, and returns the slot if it is now empty. */
    LeaseBook.@Nullable Slot takeOut() {
        LeaseBook.Slot from = slot;
        if (from == null) {
            return null;
        }
        List<Lease> others = from.leases();
        Lease last = others.remove(others.size() - 1);
        if (last != this) {
            others.set(place, last);
            last.place = place;
        }
        slot = null;
        return others.isEmpty() ? from : null;
    }

    void slotRemoved() {
        slot = null;
    }

    /** Records a direct request of the instance. Writes nothing unless a Eureka peer has forwarded one before. */
    public void receivedDirectly(long now) {
        if (forwardedBefore) {
            lastDirectAt = now;
        }
    }

    /** Records that a Eureka peer forwarded a request. {@code lastRequest} is the time of the one before, 0 if none. */
    void forwardedByEurekaPeer(long lastRequest) {
        if (!forwardedBefore) {
            lastDirectAt = lastRequest;
            forwardedBefore = true;
        }
        forwardedSinceCopy = true;
    }

    /**
     * Whether to report a Eureka peer's renewal to the home now; if so, counts it as reported. Half a lease apart is
     * often enough if the peer cannot reach the home, and rare because it usually can.
     */
    public boolean isForwardDue(long now) {
        if (now - lastForwardAt < durationNanos / 2) {
            return false;
        }
        lastForwardAt = now;
        return true;
    }

    /** Records that another node receives renewals of the instance too. */
    public void renewsThrough(NodeId node, long now) {
        routes = RenewalRoute.used(routes, node, now);
    }

    /**
     * Prepares a takeover. Only the home knows all routes, so a client that has used both nodes may use any other too.
     *
     * @param requestAt the time of the request that causes the takeover. That request alone shows only a move
     */
    public void inheritRoutes(NodeId formerHome, long requestAt) {
        routes.stream()
                .filter(route -> route.node().equals(formerHome) && route.firstAt() < requestAt)
                .forEach(RenewalRoute::standForAllPeers);
    }

    public List<RenewalRoute> routes() {
        return routes;
    }

    public @Nullable Takeover takeover() {
        return takeover;
    }

    public void takenOver(NodeId from, long renewedAt) {
        takeover = new Takeover(from, renewedAt);
    }

    /** Keeps the last vouch of the former home, because the new home may be unable to call this node. */
    public void keepVouch(long vouchedAt) {
        formerVouchAt = vouchedAt;
    }

    long formerVouchAt() {
        return formerVouchAt;
    }

    void copySendersFrom(Lease before) {
        takeover = before.takeover;
        routes = before.routes;
        if (before.forwardedBefore) {
            lastForwardAt = before.lastForwardAt;
            lastDirectAt = before.lastDirectAt;
            forwardedSinceCopy = before.forwardedSinceCopy;
            forwardedBefore = true;
        }
    }

    /**
     * Whether every request that this node received for the instance within the lease came through a Eureka peer. A
     * server also lists the clients of the nodes, so a copy counts only until it gets a renewal or another home.
     */
    public boolean isRenewedOnlyByEurekaPeers(long now) {
        return (forwardedSinceCopy || (copied && home)) && isHeard(now) && now - lastDirectAt > durationNanos;
    }

    /** Whether this node itself received a renewal of the instance within the lease. */
    public boolean isHeard(long now) {
        return now - renewedAt() <= durationNanos;
    }

    /**
     * Last renewal here by the {@link ActiveClock}, 0 if never; up to one duration later with Eureka's doubled leases.
     */
    public long renewedAt() {
        long seen = state;
        return seen < 0 ? ~seen : seen;
    }

    /** Returns false if the lease has ended. */
    boolean renew(long now) {
        if (isPermanent()) {
            return true;
        }
        if (unconfirmed || copied) {
            unconfirmed = false;
            copied = false;
        }
        while (true) {
            long seen = state;
            if (seen < 0) {
                return false;
            }
            if (seen >= now || STATE.compareAndSet(this, seen, now)) {
                return true;
            }
        }
    }

    /** Forgets the renewals that arrived here, unless this node is the home. Only for the owner of the book. */
    public void forgetRenewals() {
        if (!home && state > 0) {
            state = 0;
        }
    }

    /** Returns false if the lease has not expired, for example because of a concurrent renewal. */
    boolean endIfExpired(long now) {
        if (isPermanent()) {
            return false;
        }
        while (true) {
            long seen = state;
            if (seen < 0) {
                return true;
            }
            if (seen + durationNanos > now) {
                return false;
            }
            if (STATE.compareAndSet(this, seen, ~seen)) {
                return true;
            }
        }
    }

    void end() {
        endIfExpired(Long.MAX_VALUE);
    }

    public Duration duration() {
        return Duration.ofNanos(durationNanos);
    }

    public long dueAt() {
        return renewedAt() + durationNanos;
    }

    boolean isRenewalMissing(long now) {
        return !unconfirmed && !drained && now - renewedAt() > renewalWithinNanos();
    }

    /** Longest time between two renewals of a live instance: one and a half intervals, at most the lease duration. */
    public long renewalWithinNanos() {
        return Math.min(renewalSeconds * 1_500_000_000L, durationNanos);
    }
}
