package io.rollcall.replication.record;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Sums of keyed hashes of the live records, by bucket and in total, updated with each change. Nodes with the same live
 * records have the same sums. Tombstones do not count, because each node collects them at its own time. Dots do not
 * count either: a record that is written again without a change stays the same record.
 *
 * <p>Hashes are added and not combined by XOR, which would hide a record that is counted twice. The key prevents
 * clients from choosing records whose hashes have the same sum.
 *
 * <p>Guarded by the lock of {@link io.rollcall.replication.replica.Replica}.
 */
public final class DigestTable implements RecordTable.Observer {
    private static final byte INSTANCE = 1;
    private static final byte OVERRIDE = 2;

    /** Block size of SHA-256. The key occupies the start of the first block. */
    private static final int BLOCK = 64;

    private final MessageDigest sha = Sha256.newDigest();
    private final ByteBuffer fixed = ByteBuffer.allocate(3 * BLOCK);
    private final long[] sums = new long[Bucket.COUNT];
    private DigestKey key;
    private long root;
    private boolean coversHolds = true;

    public DigestTable(DigestKey key) {
        this.key = key;
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        add(before, -1);
        add(now, 1);
    }

    private void add(@Nullable RegistryRecord record, int sign) {
        if (record != null && record.isLive()) {
            long hash = sign * hash(record);
            sums[Bucket.of(record.key())] += hash;
            root += hash;
        }
    }

    /** Computes the sums of all stored records again with another key. */
    public void rekey(DigestKey newKey, Iterable<? extends RegistryRecord> stored) {
        key = newKey;
        root = 0;
        Arrays.fill(sums, 0);
        stored.forEach(record -> add(record, 1));
    }

    /** The sums of release 8 cover no holds, so a node beside it must leave them out too. */
    public void coverHolds(boolean covers, RecordTable table) {
        if (covers != coversHolds) {
            coversHolds = covers;
            rekey(key, table.all());
        }
    }

    public DigestKey key() {
        return key;
    }

    public long root() {
        return root;
    }

    public List<Long> sums() {
        return LongStream.of(sums).boxed().toList();
    }

    private long hash(RegistryRecord record) {
        fixed.clear().putLong(key.high()).putLong(key.low()).position(BLOCK);
        byte[] app = record.key().app().getBytes(StandardCharsets.UTF_8);
        byte[] id = record.key().id().getBytes(StandardCharsets.UTF_8);
        // Hash the lengths first, so that different pairs of application and id cannot give the same bytes.
        fixed.putInt(app.length).putInt(id.length);
        byte[] last;
        if (record instanceof InstanceRecord instance) {
            Version version = instance.version();
            fixed.put(INSTANCE);
            putVersion(version);
            if (coversHolds && !instance.hold().equals(HoldState.NONE)) {
                fixed.putLong(instance.hold().number())
                        .putInt(instance.hold().conclusion().name().hashCode());
            }
            last = version.home().name().getBytes(StandardCharsets.UTF_8);
        } else {
            OverrideRecord override = (OverrideRecord) record;
            InstanceStatus status = override.status();
            fixed.put(OVERRIDE).putLong(override.stamp());
            last = (status == null ? "" : status.name()).getBytes(StandardCharsets.UTF_8);
        }
        sha.update(fixed.array(), 0, fixed.position());
        sha.update(app);
        sha.update(id);
        return ByteBuffer.wrap(sha.digest(last)).getLong();
    }

    private void putVersion(Version version) {
        fixed.putLong(version.dirty())
                .putLong(version.life())
                .put((byte) (version.cancelled() ? 1 : 0))
                .putLong(version.epoch())
                .put((byte) (version.tombstone() ? 1 : 0))
                .putLong(version.contentHash())
                .putLong(version.home().incarnation());
    }
}
