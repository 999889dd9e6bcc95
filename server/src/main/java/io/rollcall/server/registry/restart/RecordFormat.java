package io.rollcall.server.registry.restart;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.restart.Checkpoint;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.wire.RememberedHome;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encodes the records and the checkpoint of a last list as texts with one character for each byte; see {@link ListFormat}. */
final class RecordFormat {
    /** Each node that the decoded records name. Thousands of records share one. */
    private final Map<NodeId, NodeId> nodes = new HashMap<>();

    /** @param peers the setting {@code peers} of the node that saved the checkpoint */
    record Commit(Checkpoint checkpoint, List<String> peers) {}

    @FunctionalInterface
    private interface Writing {
        void write(DataOutputStream out) throws IOException;
    }

    /** The text lacks the key and the statement, which the following entry of the file has. */
    static String encode(KeyRecords records) throws IOException {
        return text(out -> {
            InstanceRecord instance = records.instance();
            out.writeBoolean(instance != null);
            if (instance != null) {
                Version version = instance.version();
                writeName(out, instance.reason());
                out.writeLong(version.dirty());
                out.writeLong(version.life());
                out.writeLong(version.epoch());
                out.writeLong(version.contentHash());
                write(out, version.home());
                write(out, instance.dot());
            }
            OverrideRecord override = records.override();
            out.writeBoolean(override != null);
            if (override != null) {
                writeName(out, override.status());
                out.writeLong(override.stamp());
                write(out, override.dot());
            }
            // Release 8 stops reading here.
            if (instance != null) {
                out.writeLong(instance.process());
                write(out, instance.hold());
            }
        });
    }

    KeyRecords decode(String text, InstanceKey key, @Nullable EncodedInstance statement) {
        ByteBuffer in = bytes(text);
        InstanceRecord instance = null;
        if (in.get() != 0) {
            TombstoneReason reason = readName(in, TombstoneReason.class);
            Version version = new Version(
                    in.getLong(),
                    in.getLong(),
                    reason == TombstoneReason.CANCEL,
                    in.getLong(),
                    reason != null,
                    in.getLong(),
                    readNode(in));
            instance = new InstanceRecord(key, version, statement, reason, readDot(in));
        }
        OverrideRecord override = in.get() == 0
                ? null
                : new OverrideRecord(key, readName(in, InstanceStatus.class), in.getLong(), readDot(in));
        if (instance != null && in.hasRemaining()) {
            instance = new InstanceRecord(
                    key, instance.version(), statement, instance.reason(), instance.dot(), in.getLong(), readHold(in));
        }
        return new KeyRecords(key, instance, override);
    }

    private static void write(DataOutputStream out, HoldState hold) throws IOException {
        out.writeBoolean(!hold.equals(HoldState.NONE));
        if (!hold.equals(HoldState.NONE)) {
            writeName(out, hold.reason());
            out.writeLong(hold.number());
            writeName(out, hold.port());
            writeName(out, hold.conclusion());
            out.writeBoolean(hold.origin() != null);
            if (hold.origin() != null) {
                write(out, hold.origin());
            }
        }
    }

    private HoldState readHold(ByteBuffer in) {
        if (!in.hasRemaining() || in.get() == 0) {
            return HoldState.NONE;
        }
        String reason = readText(in);
        return new HoldState(
                in.getLong(),
                reason.isEmpty() ? null : HoldReason.named(reason),
                HoldState.Port.named(readText(in)),
                HoldState.Conclusion.named(readText(in)),
                in.get() == 0 ? null : readDot(in));
    }

    static String encode(Commit commit) throws IOException {
        Checkpoint checkpoint = commit.checkpoint();
        return text(out -> {
            write(out, checkpoint.vector());
            write(out, checkpoint.floors());
            out.writeInt(checkpoint.retired().size());
            for (Map.Entry<String, Long> retired : checkpoint.retired().entrySet()) {
                write(out, retired.getKey());
                out.writeLong(retired.getValue());
            }
            out.writeInt(checkpoint.homes().size());
            for (RememberedHome home : checkpoint.homes()) {
                write(out, home.home());
                out.writeLong(home.beat());
                out.writeLong(home.sinceVouch().toNanos());
                out.writeLong(home.sinceAlive().toNanos());
                out.writeLong(home.endedLeases().toNanos());
            }
            out.writeLong(checkpoint.digestKey().high());
            out.writeLong(checkpoint.digestKey().low());
            out.writeLong(checkpoint.bytes());
            out.writeInt(commit.peers().size());
            for (String peer : commit.peers()) {
                write(out, peer);
            }
        });
    }

    Commit decodeCommit(String text) {
        ByteBuffer in = bytes(text);
        Checkpoint checkpoint = new Checkpoint(
                new Vector(readNumbers(in, () -> readNode(in))),
                new Vector(readNumbers(in, () -> readNode(in))),
                readNumbers(in, () -> readText(in)),
                readList(
                        in,
                        () -> new RememberedHome(
                                readNode(in), in.getLong(), readNanos(in), readNanos(in), readNanos(in))),
                new DigestKey(in.getLong(), in.getLong()),
                in.getLong());
        return new Commit(checkpoint, readList(in, () -> readText(in)));
    }

    private static String text(Writing fields) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        fields.write(new DataOutputStream(bytes));
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void write(DataOutputStream out, Vector vector) throws IOException {
        out.writeInt(vector.reached().size());
        for (Map.Entry<NodeId, Long> reached : vector.reached().entrySet()) {
            write(out, reached.getKey());
            out.writeLong(reached.getValue());
        }
    }

    private static <K> SortedMap<K, Long> readNumbers(ByteBuffer in, Supplier<K> key) {
        SortedMap<K, Long> numbers = new TreeMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            numbers.put(key.get(), in.getLong());
        }
        return numbers;
    }

    private static <T> List<T> readList(ByteBuffer in, Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            list.add(element.get());
        }
        return list;
    }

    private static Duration readNanos(ByteBuffer in) {
        return Duration.ofNanos(in.getLong());
    }

    private static void write(DataOutputStream out, Dot dot) throws IOException {
        write(out, dot.writer());
        out.writeLong(dot.seq());
    }

    private Dot readDot(ByteBuffer in) {
        return new Dot(readNode(in), in.getLong());
    }

    private static void write(DataOutputStream out, NodeId node) throws IOException {
        write(out, node.name());
        out.writeLong(node.incarnation());
    }

    private NodeId readNode(ByteBuffer in) {
        return nodes.computeIfAbsent(new NodeId(readText(in), in.getLong()), first -> first);
    }

    private static void writeName(DataOutputStream out, @Nullable Enum<?> constant) throws IOException {
        write(out, constant == null ? "" : constant.name());
    }

    private static <E extends Enum<E>> @Nullable E readName(ByteBuffer in, Class<E> type) {
        String name = readText(in);
        return name.isEmpty() ? null : Enum.valueOf(type, name);
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    private static String readText(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
