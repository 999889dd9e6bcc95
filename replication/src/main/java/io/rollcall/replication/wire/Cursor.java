package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.RegistryRecord;
import org.jspecify.annotations.Nullable;

/** A position in the order of buckets and keys: {@code after} the last key that was sent, null if none was. */
public record Cursor(int bucket, @Nullable InstanceKey after) {
    public boolean isAfter(Cursor other) {
        return bucket != other.bucket
                ? bucket > other.bucket
                : after != null && (other.after == null || after.compareTo(other.after) > 0);
    }

    /** Whether a record comes after this position. */
    public boolean precedes(RegistryRecord record) {
        return new Cursor(Bucket.of(record.key()), record.key()).isAfter(this);
    }
}
