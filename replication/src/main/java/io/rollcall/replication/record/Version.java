package io.rollcall.replication.record;

import java.util.Comparator;

/**
 * Decides which of two records of an instance is newer. Versions are totally ordered by their fields, in the order
 * below: client operations first, then operations of the registry.
 *
 * @param dirty the client's lastDirtyTimestamp in milliseconds, limited to the allowed clock skew
 * @param life increases with each registration and cancel by the client. It also increases when an entry of the
 *     persistent store replaces the instance, so that a concurrent change of home does not win
 * @param cancelled a cancel wins against a registration with the same timestamp
 * @param epoch increases with each operation of the registry, such as a change of home or a refuted eviction
 * @param tombstone an eviction wins against the live record of its epoch
 * @param contentHash breaks ties between concurrent writes. A tombstone has no content, and has its
 *     {@link #leaseEndMillis} here, which nodes of earlier releases pass on unread
 * @param home the node that receives the instance's renewals and vouches for it; only this node evicts it
 */
public record Version(
        long dirty, long life, boolean cancelled, long epoch, boolean tombstone, long contentHash, NodeId home)
        implements Comparable<Version> {

    private static final Comparator<Version> ORDER = Comparator.comparingLong(Version::dirty)
            .thenComparingLong(Version::life)
            .thenComparing(Version::cancelled)
            .thenComparingLong(Version::epoch)
            .thenComparing(Version::tombstone)
            .thenComparingLong(Version::contentHash)
            .thenComparing(Version::home);

    public Version movedTo(NodeId newHome) {
        return new Version(dirty, life, cancelled, epoch + 1, tombstone, contentHash, newHome);
    }

    public Version alive(long hash) {
        return new Version(dirty, life, false, epoch, false, hash, home);
    }

    /** For a tombstone of a long lease, when that lease ends at the latest, in milliseconds since the epoch; else 0. */
    public long leaseEndMillis() {
        return tombstone ? contentHash : 0;
    }

    @Override
    public int compareTo(Version other) {
        return ORDER.compare(this, other);
    }
}
