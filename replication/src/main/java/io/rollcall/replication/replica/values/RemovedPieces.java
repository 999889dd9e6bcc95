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
    /** Of cancels, and of replaced values. The cancel's own record or the later value usually ends an old copy anyway. */
    private final Set<RegistryRecord> first = new LinkedHashSet<>();

    private final Set<RegistryRecord> others = new LinkedHashSet<>();
    private long bytes;

    void add(RegistryRecord tombstone, boolean goesFirst) {
        (goesFirst ? first : others).add(tombstone);
        bytes += bytes(tombstone);
    }

    void remove(RegistryRecord record) {
        if (first.remove(record) || others.remove(record)) {
            bytes -= bytes(record);
        }
    }

    private static long bytes(RegistryRecord tombstone) {
        return Footprint.of(tombstone) + Piece.addedBytes(tombstone.key());
    }

    @Nullable
    RegistryRecord firstBeyond(long mostBytes) {
        return bytes > mostBytes ? (first.isEmpty() ? others : first).iterator().next() : null;
    }
}
