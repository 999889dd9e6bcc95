package io.rollcall.replication.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.dataformat.smile.SmileFactory;
import com.fasterxml.jackson.dataformat.smile.SmileGenerator;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.record.Version;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a message in Smile. Only its position identifies a field. */
final class MessageWriter implements Closeable {
    /** Short texts that repeat, such as application names, are written once. Binary data is written unchanged. */
    private static final SmileFactory SMILE = SmileFactory.builder()
            .enable(SmileGenerator.Feature.CHECK_SHARED_STRING_VALUES)
            .disable(SmileGenerator.Feature.ENCODE_BINARY_AS_7BIT)
            .build();

    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    private final JsonGenerator out;
    private final int receiverRelease;
    /** A node's name and incarnation are written once; later references to the node are its index here. */
    private final Map<NodeId, Integer> nodes = new HashMap<>();

    MessageWriter(OutputStream to, int receiverRelease) throws IOException {
        this.out = SMILE.createGenerator(to);
        this.receiverRelease = receiverRelease;
    }

    @FunctionalInterface
    interface Fields {
        void write(MessageWriter out) throws IOException;
    }

    @FunctionalInterface
    interface Writing<T> {
        void write(T value, MessageWriter out) throws IOException;
    }

    /**
     * Writes fields that a release has added, unless the receiver is older. They must follow all older fields of a
     * message, an item, a record or a row. {@link MessageReader#added} reads them.
     */
    MessageWriter since(int release, Fields fields) throws IOException {
        if (receiverRelease >= release) {
            int known = nodes.size();
            fields.write(this);
            // A reader that skips these fields does not count their nodes.
            if (nodes.size() > known) {
                nodes.values().removeIf(index -> index >= known);
            }
        }
        return this;
    }

    /** Starts a value that begins with a number for its form. */
    MessageWriter open(int form) throws IOException {
        out.writeStartArray();
        return number(form);
    }

    void end() throws IOException {
        out.writeEndArray();
    }

    <T> MessageWriter list(Collection<T> values, Writing<T> element) throws IOException {
        out.writeStartArray();
        for (T value : values) {
            element.write(value, this);
        }
        out.writeEndArray();
        return this;
    }

    /** Writes a list of values with several fields. Each is an array, so that a later release can add fields. */
    <T> MessageWriter rows(Collection<T> values, Writing<T> fields) throws IOException {
        return list(values, (value, same) -> {
            out.writeStartArray();
            fields.write(value, this);
            out.writeEndArray();
        });
    }

    MessageWriter number(long value) throws IOException {
        out.writeNumber(value);
        return this;
    }

    /** Writes a duration in nanoseconds. Longer ones than 292 years are shortened to that. */
    MessageWriter nanos(Duration value) throws IOException {
        return number(value.compareTo(LONGEST) > 0 ? Long.MAX_VALUE : value.toNanos());
    }

    MessageWriter flag(boolean value) throws IOException {
        out.writeBoolean(value);
        return this;
    }

    MessageWriter text(@Nullable String value) throws IOException {
        out.writeString(value);
        return this;
    }

    MessageWriter node(NodeId node) throws IOException {
        Integer known = nodes.putIfAbsent(node, nodes.size());
        return known == null ? text(node.name()).number(node.incarnation()) : number(known);
    }

    MessageWriter key(InstanceKey key) throws IOException {
        return text(key.app()).text(key.id());
    }

    MessageWriter recordName(RecordName name) throws IOException {
        return key(name.key()).flag(name.of() == RecordName.Of.OVERRIDE);
    }

    MessageWriter version(Version version) throws IOException {
        return number(version.dirty())
                .number(version.life())
                .flag(version.cancelled())
                .number(version.epoch())
                .flag(version.tombstone())
                .number(version.contentHash())
                .node(version.home());
    }

    MessageWriter dot(Dot dot) throws IOException {
        return node(dot.writer()).number(dot.seq());
    }

    /** Writes the fields that decide which of two records of an instance is newer. */
    MessageWriter instance(InstanceKey key, Version version, Dot dot) throws IOException {
        return key(key).version(version).dot(dot);
    }

    MessageWriter override(InstanceKey key, @Nullable InstanceStatus status, long stamp, Dot dot) throws IOException {
        return key(key).text(status == null ? null : status.name())
                .number(stamp)
                .dot(dot);
    }

    MessageWriter vector(Vector vector) throws IOException {
        return list(
                vector.reached().entrySet(),
                (entry, same) -> node(entry.getKey()).number(entry.getValue()));
    }

    MessageWriter retired(SortedMap<String, Long> retired) throws IOException {
        return list(retired.entrySet(), (entry, same) -> text(entry.getKey()).number(entry.getValue()));
    }

    MessageWriter cursor(@Nullable Cursor cursor) throws IOException {
        if (cursor == null) {
            return text(null);
        }
        InstanceKey after = cursor.after();
        number(cursor.bucket()).flag(after != null);
        return after == null ? this : key(after);
    }

    MessageWriter digestKey(DigestKey key) throws IOException {
        return number(key.high()).number(key.low());
    }

    /** Encodes each sum in eight bytes. Hashes use all 64 bits, so numbers of variable length would be longer. */
    MessageWriter sums(List<Long> sums) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sums.size() * Long.BYTES);
        sums.forEach(bytes::putLong);
        return bytes(bytes.array());
    }

    MessageWriter bytes(byte[] value) throws IOException {
        out.writeBinary(value);
        return this;
    }

    MessageWriter document(String text) throws IOException {
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
