package io.rollcall.replication.wire;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RegistryRecord;

/** Identifies a record regardless of its version. An instance and its override have the same key. */
public record RecordName(InstanceKey key, Of of) implements Comparable<RecordName> {
    public enum Of {
        INSTANCE,
        OVERRIDE
    }

    public static RecordName of(RegistryRecord record) {
        return new RecordName(record.key(), record instanceof InstanceRecord ? Of.INSTANCE : Of.OVERRIDE);
    }

    @Override
    public int compareTo(RecordName other) {
        int byKey = key.compareTo(other.key);
        return byKey != 0 ? byKey : of.compareTo(other.of);
    }
}
