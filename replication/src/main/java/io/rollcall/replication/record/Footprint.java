package io.rollcall.replication.record;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that a record takes at a node, with its lease and its places in tables, streams and views. The
 * constants are measured with compressed references.
 */
public final class Footprint {
    private static final int INSTANCE_BYTES = 680;

    /** A tombstone or an override. */
    private static final int MARKER_BYTES = 340;

    /** G1 stores a larger array in few or whole regions, and may leave up to half of them empty. */
    private static final int LARGE_ARRAY_BYTES = 256 << 10;

    private Footprint() {}

    /** Returns 0 for null. */
    public static long of(@Nullable RegistryRecord record) {
        if (record == null) {
            return 0;
        }
        EncodedInstance encoded = record instanceof InstanceRecord instance ? instance.encoded() : null;
        return encoded == null ? MARKER_BYTES + of(record.key()) : of(record.key(), encoded);
    }

    public static long of(InstanceKey key, EncodedInstance encoded) {
        return INSTANCE_BYTES + of(key) + of(encoded);
    }

    /** The statement alone. */
    public static long of(EncodedInstance encoded) {
        long members = encoded.members().length;
        return (members > LARGE_ARRAY_BYTES ? 2 * members : members) + of(encoded.vips()) + of(encoded.secureVips());
    }

    private static long of(InstanceKey key) {
        return of(key.app()) + of(key.id());
    }

    private static long of(@Nullable String text) {
        return text == null ? 0 : (long) Character.BYTES * text.length();
    }
}
