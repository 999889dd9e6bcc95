package io.rollcall.replication.replica.restart;

import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.wire.RememberedHome;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a replica beside its records. It must be saved together with the records of the same moment, because
 * <b>all peers delete a record that the vector covers and the list lacks</b>.
 *
 * @param homes all writers and homes, including the node itself
 * @param bytes the estimated heap of the records
 */
public record Checkpoint(
        Vector vector,
        Vector floors,
        SortedMap<String, Long> retired,
        List<RememberedHome> homes,
        DigestKey digestKey,
        long bytes) {
    public Checkpoint {
        retired = Collections.unmodifiableSortedMap(new TreeMap<>(retired));
        homes = List.copyOf(homes);
    }
}
