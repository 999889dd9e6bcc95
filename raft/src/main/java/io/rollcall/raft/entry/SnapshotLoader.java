package io.rollcall.raft.entry;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Replaces the content of a table by a snapshot, within its {@link HeapLimit}. Both are in memory for a moment, so they
 * share the entries that are equal.
 */
public final class SnapshotLoader {
    private final EntryTable table;
    private long bytes;

    private SnapshotLoader(EntryTable table) {
        this.table = table;
        this.bytes = table.bytes();
    }

    /** Throws {@link HeapTooSmallException} or {@link MalformedBytesException} without a change of the table. */
    public static void load(Path file, EntryTable table) throws IOException {
        SnapshotLoader loader = new SnapshotLoader(table);
        StoreCopy copy = SnapshotFile.read(file, loader::keep);
        table.requireRoom(loader.bytes);
        table.replace(copy);
    }

    /** Keeps nothing more once the heap is full, but counts on, so that the message names the size of the whole file. */
    private Optional<PersistentEntry> keep(PersistentEntry read) {
        PersistentEntry held = table.get(read.key());
        if (held != null && held.equals(read)) {
            return Optional.of(held);
        }
        bytes += table.bytes(read);
        return table.hasRoom(bytes) ? Optional.of(read) : Optional.empty();
    }
}
