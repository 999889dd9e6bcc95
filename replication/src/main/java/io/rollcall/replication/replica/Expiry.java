package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.TombstoneReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Removes the expired records of a {@link Replica}, unless self-preservation holds them. Thread-safe. */
public final class Expiry {
    /**
     * The longest time between two ticks. Even an idle node needs ticks, to detect a pause of the process and to remove
     * old records.
     */
    public static final Duration LONGEST_SLEEP = Duration.ofSeconds(1);

    private final Replica replica;
    private final ReplicaParts parts;

    Expiry(Replica replica, ReplicaParts parts) {
        this.replica = replica;
        this.parts = parts;
    }

    /**
     * Runs the periodic work, such as evictions and the removal of old records. Returns how long the process was paused
     * since the last tick, or zero.
     */
    public Duration tick() {
        synchronized (replica) {
            Duration paused = parts.state.clock().tick();
            // After a pause, the renewals that have been waiting are processed first.
            if (paused.isZero() && parts.identity.fenced() == null) {
                removeExpired();
            }
            return paused;
        }
    }

    /**
     * The time until the next tick is needed, at most {@link #LONGEST_SLEEP}. No lease is shorter than that, so a lease
     * that starts meanwhile cannot expire before that tick.
     */
    public Duration untilDue() {
        synchronized (replica) {
            long now = parts.state.now();
            long due = Math.min(parts.preservation.dueAt(), parts.visibility.dueAt());
            return due <= now || parts.expiry.isGrowing() || replica.holds().hasWork()
                    ? Duration.ZERO
                    : Duration.ofNanos(Math.min(due - now, LONGEST_SLEEP.toNanos()));
        }
    }

    private void removeExpired() {
        parts.preservation.evict();
        replica.holds().tick();
        parts.visibility.tick();
        parts.expiry.collectTombstones(parts.admission);
        // A starting node must draw no conclusions from its last list, which may be outdated.
        if (!parts.state.stays().arePostponed()) {
            parts.stayEnds.tick();
            parts.preservation.removeOrphans();
            parts.expiry.takeLeftOverrides().forEach(parts.writer::withdrawOverride);
            parts.lifetimes.tick();
            parts.coverage.tick();
        }
        parts.takeovers.tick();
        parts.cluster.tick();
        parts.identity.tick();
    }

    /** Releases the expired leases that self-preservation holds in one namespace; the next tick evicts them. */
    public void releaseProtection(Namespace namespace) {
        synchronized (replica) {
            parts.preservation.release(namespace);
        }
    }

    /** Evicts an instance of this home before its lease ends, on an operator's request. */
    public void evictEarly(InstanceKey key) {
        synchronized (replica) {
            parts.preservation.evictEarly(key);
        }
    }

    /** Evicts an instance if it {@link #isOnlyRemembered}, on an operator's request. A renewal elsewhere refutes that. */
    public void evictRemembered(InstanceKey key) {
        synchronized (replica) {
            if (isOnlyRemembered(key) && parts.identity.fenced() == null) {
                parts.writer.remove(parts.state.table().requireInstance(key), TombstoneReason.ORPHAN);
            }
        }
    }

    /**
     * Records that this node has asked an instance's client to move. The instance then stays listed while a peer is
     * silent, because the client may be renewing there.
     */
    public void clientMoved(InstanceKey key) {
        synchronized (replica) {
            Lease lease = parts.state.leases().get(key);
            if (lease != null) {
                parts.silentHomes.addRoutesToPeers(lease);
            }
        }
    }

    /** Like {@link #clientMoved}, for a request to all clients, of which only some follow it. */
    public void askedClientsToMove() {
        synchronized (replica) {
            parts.silentHomes.askedClientsToMove();
        }
    }

    /** Releases the instances of all silent and stopped nodes, in every namespace. */
    public void releaseSilentHomes() {
        synchronized (replica) {
            parts.preservation.releaseSilentHomes();
        }
    }

    /** The part of {@link #protection()} that concerns one namespace. Takes no lock. */
    public Protection protection(Namespace namespace) {
        return parts.preservation.report(namespace);
    }

    /** The held instances whose home is this node. Takes no lock. */
    public HeldKeys heldHere() {
        return parts.preservation.heldHere();
    }

    /**
     * If the node that keeps an instance's lease is silent or has stopped, returns the time until the instance counts as
     * held for that reason. Returns empty if it will not. Takes no lock.
     */
    public Optional<Duration> untilHeldForSilence(InstanceKey key) {
        return parts.holds.untilHeld(key);
    }

    /**
     * Whether a listed instance is remembered, and its home is not a silent node that may still receive its renewals.
     * Takes no lock.
     */
    public boolean isOnlyRemembered(InstanceKey key) {
        return parts.holds.isOnlyRemembered(key);
    }

    /** Limits the hold of remembered instances to the namespaces in which this node can skip them. Call it before the start. */
    public void holdRememberedIn(Predicate<Namespace> namespaces) {
        parts.holds.holdRememberedIn(namespaces);
    }

    /** Whether a node is silent, and not known to have stopped. Takes no lock. */
    public boolean hasSilentNode() {
        return !parts.silentHomes.held().isEmpty();
    }

    /**
     * Returns the silent nodes, and the stopped ones whose instances are still listed. Each value says when that node last
     * vouched for its instances, in nanoseconds of this node's {@code ActiveClock}. Takes no lock.
     */
    public Map<NodeId, Long> silences() {
        Map<NodeId, Long> silences = new HashMap<>();
        for (NodeId home : parts.holds.homes()) {
            silences.put(home, parts.state.vouches().vouchedAt(home));
        }

        return silences;
    }

    /**
     * Reports each change of a listed instance or of its home. {@code follower} runs under the replica's lock, so it
     * must do no more than record the key.
     */
    public void onChange(Consumer<InstanceKey> follower) {
        parts.state.live().onChange(follower);
    }

    /**
     * The instances that stay listed although their leases have expired. Takes no lock, but examines all instances
     * while a node is silent.
     */
    public Protection protection() {
        return parts.preservation.report();
    }
}
