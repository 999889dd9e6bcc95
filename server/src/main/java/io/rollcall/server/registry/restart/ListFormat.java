package io.rollcall.server.registry.restart;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.replica.restart.SavedKey;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Piece;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of the last list: a {@link Header}, then entries. An entry is an instance or its removal, and the last entry
 * of a key counts. Numbers are big-endian.
 *
 * <p>Records and checkpoints are the ids in removals of reserved applications. The records of a key precede its entry, and a
 * removal follows a hidden instance. Each write ends with a checkpoint, and the last one counts.
 *
 * <p>Readers skip the removal of an unknown reserved application, and further bytes at the end of records or a checkpoint.
 */
final class ListFormat {
    private static final int MAGIC = 0x52434C4C; // RCLL
    private static final int VERSION = 1;
    private static final int NO_TEXT = -1;
    private static final long NO_END = 0;

    /** No stored name of an application begins with a slash. */
    private static final String RECORDS = "/RECORDS";

    private static final String CHECKPOINT = "/CHECKPOINT";

    // The first character of a reserved removal's id says what follows.
    private static final char LISTED = 'L';
    private static final char HIDDEN = 'H';
    private static final char NO_INSTANCE = 'N';
    private static final char NO_RECORD = 'G';
    private static final char MORE = '+';
    private static final char END = '.';

    /** An id has at most 64 KiB, and a character takes up to two bytes. */
    private static final int CHECKPOINT_PIECE = 30_000;

    private ListFormat() {}

    /**
     * The start of the file. It is smaller than a disk sector, so a crash leaves the old or the new one. Bytes beyond
     * {@code length} are an append that a crash interrupted.
     *
     * @param aliveAtMillis when the node last ran, to within {@link ListKeeper#HEARTBEAT}
     * @param length bytes of all entries
     * @param checksum CRC-32C of all entries
     */
    record Header(ListFile.Address address, long aliveAtMillis, long length, int checksum) {
        static final int BYTES = 37;

        ByteBuffer bytes() {
            ByteBuffer out = ByteBuffer.allocate(BYTES).putInt(MAGIC).putInt(VERSION);
            out.putInt(address.port()).put((byte) (address.needsTls() ? 1 : 0));
            out.putLong(aliveAtMillis).putLong(length).putInt(checksum);
            return out.putInt(ownChecksum(out.array())).flip();
        }

        static Header read(InputStream file) throws IOException {
            byte[] bytes = file.readNBytes(BYTES);
            ByteBuffer in = ByteBuffer.wrap(bytes);
            if (bytes.length < BYTES || in.getInt() != MAGIC) {
                throw new UnusableListException("it is damaged");
            }
            if (in.getInt() != VERSION) {
                throw new UnusableListException("it is damaged, or a later release wrote it");
            }
            Header header = new Header(
                    new ListFile.Address(in.getInt(), in.get() != 0), in.getLong(), in.getLong(), in.getInt());
            if (in.getInt() != ownChecksum(bytes)) {
                throw new UnusableListException("it is damaged");
            }
            return header;
        }

        private static int ownChecksum(byte[] header) {
            CRC32C sum = new CRC32C();
            sum.update(header, 0, BYTES - Integer.BYTES);
            return (int) sum.getValue();
        }
    }

    /** What a reader finds next in the file. */
    sealed interface Item {}

    record CheckpointText(String text) implements Item {}

    /**
     * @param saved null for a removal, and if the reader skips instances
     * @param records null if the key has none, or the file has none
     */
    record Entry(
            InstanceKey key,
            @Nullable SavedInstance saved,
            boolean isListed,
            @Nullable String records) implements Item {}

    /** Writes entries. It saves the end of a long lease as a time, so that it stays right while the node runs on. */
    record Output(DataOutputStream out, long nowMillis) {
        void write(SavedKey saved) throws IOException {
            KeyRecords records = saved.records();
            SavedInstance instance = saved.instance();
            char withInstance = saved.isListed() ? LISTED : HIDDEN;
            char without = records.isEmpty() ? NO_RECORD : NO_INSTANCE;
            writeKey(RECORDS, (instance == null ? without : withInstance) + RecordFormat.encode(records), false);
            if (instance != null) {
                write(instance);
            }
            if (!saved.isListed()) {
                writeRemoval(records.key());
            }
        }

        void write(RecordFormat.Commit commit) throws IOException {
            String text = RecordFormat.encode(commit);
            for (int from = 0; from < text.length(); from += CHECKPOINT_PIECE) {
                int to = Math.min(from + CHECKPOINT_PIECE, text.length());
                writeKey(CHECKPOINT, (to < text.length() ? MORE : END) + text.substring(from, to), false);
            }
        }

        /** The removed pieces of an instance precede it as removals of their keys. */
        void write(SavedInstance saved) throws IOException {
            for (InstanceKey piece : saved.removedPieces()) {
                writeRemoval(piece);
            }
            writeKey(saved.key().app(), saved.key().id(), true);
            writeStatement(out, saved.encoded());
            InstanceStatus override = saved.override();
            out.writeUTF(override == null ? "" : override.name());
            out.writeLong(saved.overrideStamp());
            out.writeLong(saved.registeredAtMillis());
            out.writeLong(saved.serviceUpAtMillis());
            Duration left = saved.longLeaseLeft();
            out.writeLong(left == null ? NO_END : nowMillis + left.toMillis());
            out.writeInt(saved.values().size());
            for (OperatorValue value : saved.values()) {
                Piece.write(out, value);
            }
        }

        void writeRemoval(InstanceKey key) throws IOException {
            writeKey(key.app(), key.id(), false);
        }

        private void writeKey(String app, String id, boolean hasInstance) throws IOException {
            out.writeUTF(app);
            out.writeUTF(id);
            out.writeBoolean(hasInstance);
        }
    }

    /**
     * Reads entries whose checksum was verified. The time after {@code aliveAtMillis} uses up no lease.
     *
     * @param onlyKeys whether to skip the instances and the text of the records, which is several times faster
     */
    record Input(DataInputStream in, long aliveAtMillis, boolean onlyKeys) {
        Item read() throws IOException {
            String app = in.readUTF();
            return switch (app) {
                case RECORDS -> readWithRecords(onlyKeys ? readFirstCharacter() : readRemovedId());
                case CHECKPOINT -> readCheckpoint();
                default -> readEntry(app, true, null);
            };
        }

        private String readRemovedId() throws IOException {
            String id = in.readUTF();
            in.readBoolean();
            return id;
        }

        private String readFirstCharacter() throws IOException {
            int length = in.readUnsignedShort();
            char first = (char) in.readByte();
            // The rest of the id, and the removal's flag.
            in.skipNBytes(length);
            return String.valueOf(first);
        }

        private InstanceKey readRemoval() throws IOException {
            return InstanceKey.sharing(in.readUTF(), readRemovedId());
        }

        private CheckpointText readCheckpoint() throws IOException {
            String piece = readRemovedId();
            StringBuilder text = new StringBuilder(piece.substring(1));
            while (piece.charAt(0) == MORE) {
                piece = readRemoval().id();
                text.append(piece, 1, piece.length());
            }
            return new CheckpointText(text.toString());
        }

        private Entry readWithRecords(String id) throws IOException {
            char follows = id.charAt(0);
            if (follows == NO_INSTANCE || follows == NO_RECORD) {
                return new Entry(readRemoval(), null, false, follows == NO_RECORD ? null : id.substring(1));
            }
            Entry entry = readEntry(in.readUTF(), follows == LISTED, id.substring(1));
            if (follows == HIDDEN) {
                readRemoval();
            }
            return entry;
        }

        private Entry readEntry(String app, boolean isListed, @Nullable String records) throws IOException {
            InstanceKey key = onlyKeys ? new InstanceKey(app, in.readUTF()) : InstanceKey.sharing(app, in.readUTF());
            List<InstanceKey> removedPieces = new ArrayList<>();
            while (!in.readBoolean()) {
                if (Piece.of(key) == null) {
                    return new Entry(key, null, false, records);
                }
                removedPieces.add(key);
                key = InstanceKey.sharing(in.readUTF(), in.readUTF());
            }
            if (onlyKeys) {
                skipInstance();
                return new Entry(key, null, isListed, records);
            }
            return new Entry(key, readInstance(key, removedPieces), isListed, records);
        }

        /** Skips the fields of {@link #readInstance}. */
        private void skipInstance() throws IOException {
            in.skipNBytes(in.readInt());
            in.skipNBytes(in.readUnsignedShort() + 2L * Integer.BYTES);
            in.skipNBytes(Math.max(0, in.readInt()));
            in.skipNBytes(Math.max(0L, in.readInt()) + Long.BYTES);
            in.skipNBytes(in.readUnsignedShort() + 4L * Long.BYTES);
            for (int left = in.readInt(); left > 0; left--) {
                Piece.readValue(in);
            }
        }

        private SavedInstance readInstance(InstanceKey key, List<InstanceKey> removedPieces) throws IOException {
            EncodedInstance encoded = readStatement(in);
            String override = in.readUTF();
            long stamp = in.readLong();
            long registeredAt = in.readLong();
            long serviceUpAt = in.readLong();
            long end = in.readLong();
            List<OperatorValue> values = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                values.add(Piece.readValue(in));
            }
            return new SavedInstance(
                    key,
                    encoded,
                    override.isEmpty() ? null : InstanceStatus.valueOf(override),
                    stamp,
                    registeredAt,
                    serviceUpAt,
                    end == NO_END ? null : Duration.ofMillis(Math.max(0, end - aliveAtMillis)),
                    values,
                    removedPieces);
        }
    }

    private static void writeStatement(DataOutputStream out, EncodedInstance encoded) throws IOException {
        out.writeInt(encoded.members().length);
        out.write(encoded.members());
        out.writeUTF(encoded.status().name());
        out.writeInt(encoded.lease().renewalSeconds());
        out.writeInt(encoded.lease().durationSeconds());
        writeText(out, encoded.vips());
        writeText(out, encoded.secureVips());
        out.writeLong(encoded.lastDirtyTimestamp());
    }

    private static EncodedInstance readStatement(DataInputStream in) throws IOException {
        return EncodedInstance.committed(
                in.readNBytes(in.readInt()),
                InstanceStatus.valueOf(in.readUTF()),
                new LeaseTerms(in.readInt(), in.readInt()),
                new Vips(readText(in), readText(in)),
                in.readLong());
    }

    /** {@code writeUTF} takes at most 64 KiB, and a list of virtual addresses can be longer. */
    private static void writeText(DataOutputStream out, @Nullable String text) throws IOException {
        if (text == null) {
            out.writeInt(NO_TEXT);
        } else {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    private static @Nullable String readText(DataInputStream in) throws IOException {
        int length = in.readInt();
        return length == NO_TEXT ? null : new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }
}
