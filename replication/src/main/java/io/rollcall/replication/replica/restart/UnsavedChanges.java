package io.rollcall.replication.replica.restart;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The present records of the keys that have changed since the last saving. Taking them needs constant time, so that
 * saving never blocks writes. Guarded by the replica's lock.
 */
public final class UnsavedChanges implements RecordTable.Observer {
    private static final int ENTRY_BYTES = 64;

    /** Heap for keys that have left the table. The entries of the other keys refer only to records of the table. */
    private static final int MAX_REMOVED_BYTES = 2 << 20;

    private static final int KEY_BYTES = 120;

    private final RecordTable table;

    /** Null at a node without a last list, and after too many removals. */
    private @Nullable Map<InstanceKey, KeyRecords> changed;

    private long removedBytes;
    private Runnable onFirstChange = () -> {};

    public UnsavedChanges(RecordTable table) {
        this.table = table;
    }

    public void onFirstChange(Runnable listener) {
        onFirstChange = listener;
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        InstanceKey key = Objects.requireNonNull(now == null ? before : now).key();
        put(key);
        if (now == null) {
            removedBytes += ENTRY_BYTES + KEY_BYTES + 2L * key.id().length();
            if (removedBytes > MAX_REMOVED_BYTES) {
                changed = null;
            }
        }
    }

    /** Notes a change that is in no record of the key, such as the hiding of its instance. */
    public void note(InstanceKey key) {
        if (changed != null && !changed.containsKey(key)) {
            put(key);
        }
    }

    private void put(InstanceKey key) {
        if (changed != null && changed.put(key, KeyRecords.of(key, table)) == null && changed.size() == 1) {
            onFirstChange.run();
        }
    }

    /** Returns the changes since the last call; empty at the first call, and if some were dropped. */
    public Optional<Collection<KeyRecords>> take() {
        Optional<Collection<KeyRecords>> taken = Optional.ofNullable(changed).map(Map::values);
        changed = new HashMap<>();
        removedBytes = 0;
        return taken;
    }
}
