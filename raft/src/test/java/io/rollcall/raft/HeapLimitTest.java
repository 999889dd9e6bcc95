package io.rollcall.raft;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.key;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchId;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.entry.HeapLimit;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.SnapshotFile;
import io.rollcall.raft.model.StoreStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class HeapLimitTest {
    @TempDir
    Path directory = Path.of("");

    /** Each entry takes one byte. */
    private record RoomFor(int entries) implements HeapLimit {
        @Override
        public long bytes(InstanceKey key, EncodedInstance statement) {
            return 1;
        }

        @Override
        public Optional<String> whyTooSmall(long bytes, long logBytes) {
            return bytes > entries ? Optional.of("needs a heap for " + bytes) : Optional.empty();
        }
    }

    private Stores stores(int room) {
        return new Stores(directory).with(new RoomFor(room));
    }

    @ParameterizedTest
    @CsvSource({"true, needs a heap for 5", "false, needs a heap for 4"})
    void a_member_with_too_little_heap_says_so_and_opens_its_data_with_more(boolean withSnapshot, String says) {
        try (Stores stores = stores(5)) {
            RaftStore store = stores.start("a");
            Stores.fill(store, "e", 5);
            if (withSnapshot) {
                store.snapshot().join();
            }
        }
        try (Stores stores = stores(3)) {
            RaftStore store = stores.start("a");
            await(store, StoreStatus.State.FAILED);
            // A started engine would need more heap, and would name the log entry that it cannot apply.
            assertThat(store.status().why()).isEqualTo(says);
        }
        try (Stores stores = stores(5)) {
            RaftStore store = stores.start("a");
            committed(store, register("e0"));
            assertThat(store.copy().entries()).hasSize(5);
        }
    }

    @Test
    void a_snapshot_shares_the_entries_that_a_table_has() throws IOException {
        EntryTable table = new EntryTable(new RoomFor(2));
        table.apply(new Batch(new BatchId(1, 1), 1, List.of(register("x"), register("y"))));
        PersistentEntry before = table.get(key("x"));
        SnapshotFile.write(directory.resolve("snapshot"), table.copy());

        table.load(directory.resolve("snapshot"));

        assertThat(table.get(key("x"))).isNotNull().isSameAs(before);
    }
}
