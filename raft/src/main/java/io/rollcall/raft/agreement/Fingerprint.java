package io.rollcall.raft.agreement;

import io.rollcall.raft.entry.BatchId;
import io.rollcall.raft.entry.GroupIdentity;
import io.rollcall.raft.entry.TableDigest;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What a member tells the others about its table.
 *
 * @param cluster the engine's id of the group, which follows from {@code raft.cluster}
 * @param index log index up to which the table is applied; -1 if it is empty
 * @param hasMajority whether a majority of the members, with this one, had equal checksums at the last comparison
 */
public record Fingerprint(UUID cluster, long index, TableDigest table, boolean hasMajority) {
    /** Why two tables cannot come from one log. */
    public enum Split {
        /** Their groups were formed separately. */
        OTHER_GROUP,
        /** One has applied a batch that the other has passed without applying it. */
        FORK
    }

    /**
     * Compares two tables at any indexes. Empty if one may follow from the other, or if their groups have different
     * names, which the engine keeps apart.
     */
    public Optional<Split> splitFrom(Fingerprint other) {
        if (!cluster.equals(other.cluster)) {
            return Optional.empty();
        }
        if (GroupIdentity.differs(table, other.table)) {
            return Optional.of(Split.OTHER_GROUP);
        }
        return hasSkipped(other) || other.hasSkipped(this) ? Optional.of(Split.FORK) : Optional.empty();
    }

    private boolean hasSkipped(Fingerprint other) {
        return index >= other.index && table.lacksLastBatchOf(other.table);
    }

    public byte[] toBytes() {
        List<BatchId> batches = table.lastBatches();
        ByteBuffer bytes = ByteBuffer.allocate((4 + 2 * batches.size()) * Long.BYTES + 1 + Short.BYTES)
                .putLong(cluster.getMostSignificantBits())
                .putLong(cluster.getLeastSignificantBits())
                .putLong(index)
                .putLong(table.checksum())
                .put((byte) (hasMajority ? 1 : 0))
                .putShort((short) batches.size());
        batches.forEach(id -> bytes.putLong(id.proposer()).putLong(id.number()));
        return bytes.array();
    }

    /** Ignores bytes after the known fields, so that a later version can add some. */
    public static Fingerprint read(byte[] encoded) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        try {
            UUID cluster = new UUID(bytes.getLong(), bytes.getLong());
            long index = bytes.getLong();
            long checksum = bytes.getLong();
            boolean hasMajority = bytes.get() != 0;
            List<BatchId> batches = new ArrayList<>();
            for (int left = Short.toUnsignedInt(bytes.getShort()); left > 0; left--) {
                batches.add(new BatchId(bytes.getLong(), bytes.getLong()));
            }
            return new Fingerprint(cluster, index, new TableDigest(checksum, batches), hasMajority);
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            throw new IOException("the fingerprint of the other member is malformed", malformed);
        }
    }
}
