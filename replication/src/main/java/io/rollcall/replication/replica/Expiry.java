package io.rollcall.replication.replica;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import java.time.Duration;

/** Removes the expired records of a {@link Replica}, unless self-preservation holds them. Thread-safe. */
public final class Expiry {
    private final Replica replica;
    private final ReplicaParts parts;

    Expiry(Replica replica, ReplicaParts parts) {
        this.replica = replica;
        this.parts = parts;
    }

    /** Does what is due; call it several times a second. Returns how long the process was paused since, or zero. */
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

    private void removeExpired() {
        parts.preservation.evict();
        parts.visibility.tick();
        parts.remembered.expire();
        parts.preservation.removeOrphans();
        parts.expiry.takeLeftOverrides().forEach(parts.writer::withdrawOverride);
        parts.lifetimes.tick();
        parts.expiry.collectTombstones(parts.admission);
        parts.coverage.tick();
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

    /** Releases the instances of all silent nodes, in every namespace. */
    public void releaseSilentHomes() {
        synchronized (replica) {
            parts.preservation.releaseSilentHomes();
        }
    }

    /** The part of {@link #protection()} that concerns one namespace. Takes no lock. */
    public Protection protection(Namespace namespace) {
        return parts.preservation.report(namespace);
    }

    /** The instances that stay listed although their leases have expired. Takes no lock. */
    public Protection protection() {
        return parts.preservation.report();
    }
}
