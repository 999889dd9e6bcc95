package io.rollcall.server.registry.restart;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.replica.restart.SavedKey;
import io.rollcall.replication.replica.state.SavedInstance;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** An open {@link ListFile} whose checksum is right. Each iteration reads the file again. Not thread-safe. */
final class SavedList implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final FileChannel file;
    private final ListFormat.Header header;
    private final Duration downtime;
    private final RecordFormat format = new RecordFormat();

    /** The numbers of the entries that no later one replaces. */
    private final BitSet current = new BitSet();

    private RecordFormat.@Nullable Commit commit;

    /** @throws UnusableListException if the file is damaged */
    SavedList(FileChannel file, ListFormat.Header header, Duration downtime) throws IOException {
        this.file = file;
        this.header = header;
        this.downtime = downtime;
        requireIntact();
        Map<InstanceKey, Integer> lastEntries = new HashMap<>();
        forEachItem(true, (item, number) -> {
            if (item instanceof ListFormat.CheckpointText checkpoint) {
                commit = format.decodeCommit(checkpoint.text());
            } else if (item instanceof ListFormat.Entry entry) {
                lastEntries.compute(
                        entry.key(), (key, earlier) -> entry.isListed() || entry.records() != null ? number : null);
            }
        });
        lastEntries.values().forEach(current::set);
    }

    private void requireIntact() throws IOException {
        Checksum sum = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        long left = header.length();
        while (left > 0 && file.read(buffer.clear().limit((int) Math.min(left, BUFFER_BYTES))) > 0) {
            left -= buffer.position();
            sum.update(buffer.flip());
        }
        if (left > 0 || (int) sum.getValue() != header.checksum()) {
            throw new UnusableListException("it is damaged");
        }
    }

    /** The time for which the node was down. */
    Duration downtime() {
        return downtime;
    }

    /** Empty for the copy of a remote, and for the list of release 6 or earlier. */
    Optional<RecordFormat.Commit> commit() {
        return Optional.ofNullable(commit);
    }

    void forEachListed(Consumer<SavedInstance> action) throws IOException {
        forEachCurrent(entry -> {
            if (entry.isListed()) {
                action.accept(Objects.requireNonNull(entry.saved()));
            }
        });
    }

    /** Only for a list with a {@link #commit}. */
    void forEachKey(Consumer<SavedKey> action) throws IOException {
        forEachCurrent(entry -> {
            SavedInstance saved = entry.saved();
            KeyRecords records = format.decode(
                    Objects.requireNonNull(entry.records()), entry.key(), saved == null ? null : saved.encoded());
            action.accept(new SavedKey(records, saved, entry.isListed()));
        });
    }

    private void forEachCurrent(Consumer<ListFormat.Entry> action) throws IOException {
        forEachItem(false, (item, number) -> {
            if (current.get(number)) {
                action.accept((ListFormat.Entry) item);
            }
        });
    }

    private void forEachItem(boolean onlyKeys, ObjIntConsumer<ListFormat.Item> action) throws IOException {
        Entries entries = new Entries();
        ListFormat.Input in = new ListFormat.Input(new DataInputStream(entries), header.aliveAtMillis(), onlyKeys);
        try {
            for (int number = 0; entries.hasMore(); number++) {
                action.accept(in.read(), number);
            }
        } catch (RuntimeException invalid) {
            throw new UnusableListException("it is damaged (" + invalid + ")");
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** The bytes that the header counts. A {@code BufferedInputStream} would take a lock for each byte of a number. */
    private final class Entries extends InputStream {
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
        private long buffered;

        boolean hasMore() throws IOException {
            if (!buffer.hasRemaining() && buffered < header.length()) {
                buffer.clear().limit((int) Math.min(header.length() - buffered, BUFFER_BYTES));
                if (file.read(buffer, ListFormat.Header.BYTES + buffered) <= 0) {
                    throw new UnusableListException("another process has shortened it");
                }
                buffered += buffer.flip().remaining();
            }
            return buffer.hasRemaining();
        }

        @Override
        public long skip(long most) {
            int count = (int) Math.min(most, buffer.remaining());
            buffer.position(buffer.position() + count);
            return count;
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? Byte.toUnsignedInt(buffer.get()) : -1;
        }

        @Override
        public int read(byte[] into, int offset, int most) throws IOException {
            if (most > 0 && !hasMore()) {
                return -1;
            }
            int count = Math.min(most, buffer.remaining());
            buffer.get(into, offset, count);
            return count;
        }
    }
}
