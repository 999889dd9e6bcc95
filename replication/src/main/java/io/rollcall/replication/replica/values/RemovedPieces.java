package io.rollcall.replication.replica.values;

import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.record.RegistryRecord;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones of pieces, in the order in which a node deletes them early. Each change of a value leaves new ones, so
 * their age alone would not limit their heap. Guarded by the replica's lock.
 */
final class RemovedPieces {
    /** Of values that a later one has replaced. These go first, because the later value hides an old copy anyway. */
    private final Set<RegistryRecord> replaced = new LinkedHashSet<>();

    private final Set<RegistryRecord> others = new LinkedHashSet<>();
    private long bytes;

    void add(RegistryRecord tombstone, boolean isReplaced) {
        (isReplaced ? replaced : others).add(tombstone);
        bytes += bytes(tombstone);
    }

    void remove(RegistryRecord record) {
        if (replaced.remove(record) || others.remove(record)) {
            bytes -= bytes(record);
        }
    }

    private static long bytes(RegistryRecord tombstone) {
        return Footprint.of(tombstone) + Piece.addedBytes(tombstone.key());
    }

    @Nullable
    RegistryRecord firstBeyond(long mostBytes) {
        return bytes > mostBytes
                ? (replaced.isEmpty() ? others : replaced).iterator().next()
                : null;
    }
}
