package io.rollcall.raft.entry;

import java.util.List;
import java.util.zip.CRC32C;

/**
 * A summary of an {@link EntryTable}, by which members compare their tables.
 *
 * @param checksum of the entries and the seq
 * @param lastBatches the last applied batch of each proposer, oldest first. Like a version vector, it tells whether one
 *     table follows from another
 */
public record TableDigest(long checksum, List<BatchId> lastBatches) {
    public static final TableDigest EMPTY = new TableDigest(0, List.of());

    public TableDigest {
        lastBatches = List.copyOf(lastBatches);
    }

    /** The share of one entry in the checksum. Members of different versions compare it, so it must not change. */
    static long checksum(PersistentEntry entry) {
        CRC32C instance = new CRC32C();
        instance.update(entry.encoded().members());
        long[] fields = {
            instance.getValue(),
            entry.key().app().hashCode(),
            entry.key().id().hashCode(),
            EntryCodec.code(entry.encoded().status()),
            entry.override() == null ? 0 : EntryCodec.code(entry.override()),
            entry.version(),
            entry.registeredAt(),
            entry.updatedAt()
        };
        long sum = 0;
        for (long field : fields) {
            // The shift keeps the differences of two entries from cancelling each other.
            sum = (sum + field) * 0x9E37_79B9_7F4A_7C15L;
            sum ^= sum >>> 32;
        }
        return sum;
    }

    /** Whether this table has certainly applied the newest batch of {@code other}; false if that one has none. */
    public boolean hasLastBatchOf(TableDigest other) {
        if (other.lastBatches.isEmpty()) {
            return false;
        }
        BatchId last = other.last();
        return lastBatches.stream().anyMatch(own -> own.proposer() == last.proposer() && own.number() >= last.number());
    }

    /** Whether this table has certainly not applied the newest batch of {@code other}. */
    public boolean lacksLastBatchOf(TableDigest other) {
        if (other.lastBatches.isEmpty() || hasLastBatchOf(other)) {
            return false;
        }
        // A full table may have dropped the session of that proposer.
        long proposer = other.last().proposer();
        return lastBatches.size() < ProposerSessions.MAX
                || lastBatches.stream().anyMatch(own -> own.proposer() == proposer);
    }

    private BatchId last() {
        return lastBatches.getLast();
    }
}
