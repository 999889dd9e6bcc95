package io.rollcall.server.registry.restart;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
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
 */
final class ListFormat {
    private static final int MAGIC = 0x52434C4C; // RCLL
    private static final int VERSION = 1;
    private static final int NO_TEXT = -1;
    private static final long NO_END = 0;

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

    /**
     * The removed pieces of an instance precede it as removals of their keys, which earlier releases pass over.
     *
     * @param saved null for a removal
     */
    record Entry(InstanceKey key, @Nullable SavedInstance saved) {
        /** Writes the end of a long lease as a time, so that it stays right while the node runs on. */
        void write(DataOutputStream out, long nowMillis) throws IOException {
            for (InstanceKey piece : saved == null ? List.<InstanceKey>of() : saved.removedPieces()) {
                new Entry(piece, null).write(out, nowMillis);
            }
            out.writeUTF(key.app());
            out.writeUTF(key.id());
            out.writeBoolean(saved != null);
            if (saved != null) {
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
        }

        /** Reads an entry whose checksum was verified. The time after {@code aliveAtMillis} uses up no lease. */
        static Entry read(DataInputStream in, long aliveAtMillis) throws IOException {
            InstanceKey key = InstanceKey.sharing(in.readUTF(), in.readUTF());
            List<InstanceKey> removedPieces = new ArrayList<>();
            while (!in.readBoolean()) {
                if (Piece.of(key) == null) {
                    return new Entry(key, null);
                }
                removedPieces.add(key);
                key = InstanceKey.sharing(in.readUTF(), in.readUTF());
            }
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
            return new Entry(
                    key,
                    new SavedInstance(
                            key,
                            encoded,
                            override.isEmpty() ? null : InstanceStatus.valueOf(override),
                            stamp,
                            registeredAt,
                            serviceUpAt,
                            end == NO_END ? null : Duration.ofMillis(Math.max(0, end - aliveAtMillis)),
                            values,
                            removedPieces));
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
