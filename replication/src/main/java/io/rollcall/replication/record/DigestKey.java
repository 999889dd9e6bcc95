package io.rollcall.replication.record;

import java.util.random.RandomGenerator;

/**
 * The key of a cluster's digest hashes. Without it, clients could choose their registrations so that two different
 * registries have equal digests. Of two keys, all nodes adopt the lower one.
 */
public record DigestKey(long high, long low) implements Comparable<DigestKey> {
    private static final int CHANCE_BITS = 22;

    /**
     * Returns a key above all earlier ones, so that a starting node adopts its cluster's: another key costs a new hash
     * of every record. The source of random numbers must be cryptographically secure.
     */
    public static DigestKey drawn(long millis, RandomGenerator random) {
        return new DigestKey(millis << CHANCE_BITS | random.nextInt(1 << CHANCE_BITS), random.nextLong());
    }

    @Override
    public int compareTo(DigestKey other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
    }

    @Override
    public String toString() {
        return "a digest key";
    }
}
