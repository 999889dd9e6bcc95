package io.rollcall.replication.replica.restart;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import org.jspecify.annotations.Nullable;

/** The records of one key at one moment. Both are null if the key has left the table. */
public record KeyRecords(
        InstanceKey key,
        @Nullable InstanceRecord instance,
        @Nullable OverrideRecord override) {
    public static KeyRecords of(InstanceKey key, RecordTable table) {
        return new KeyRecords(key, table.instance(key), table.override(key));
    }

    public boolean isEmpty() {
        return instance == null && override == null;
    }
}
