package io.rollcall.replication.wire;

import com.fasterxml.jackson.core.JsonFactory;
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
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of a message in one of two forms. Nodes exchange Smile, where the position identifies a field. For
 * display, the fields of an answer are written as JSON with names; no node reads it. The first argument of most methods
 * is that name. Elements of a list have none.
 */
final class MessageWriter implements Closeable {
    /** Short texts that repeat, such as application names, are written once. Binary data is written unchanged. */
    private static final SmileFactory SMILE = SmileFactory.builder()
            .enable(SmileGenerator.Feature.CHECK_SHARED_STRING_VALUES)
            .disable(SmileGenerator.Feature.ENCODE_BINARY_AS_7BIT)
            .build();

    private static final JsonFactory JSON = new JsonFactory();

    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    private final JsonGenerator out;
    private final boolean display;
    private final int receiverRelease;
    /** In Smile, a node's name and incarnation are written once; later references to the node are its index here. */
    private final Map<NodeId, Integer> nodes = new HashMap<>();

    private MessageWriter(JsonGenerator out, boolean display, int receiverRelease) {
        this.out = out;
        this.display = display;
        this.receiverRelease = receiverRelease;
    }

    static MessageWriter smile(OutputStream to, int receiverRelease) throws IOException {
        return new MessageWriter(SMILE.createGenerator(to), false, receiverRelease);
    }

    static MessageWriter json(Writer to) throws IOException {
        return new MessageWriter(JSON.createGenerator(to).useDefaultPrettyPrinter(), true, Releases.CURRENT);
    }

    @FunctionalInterface
    interface Fields {
        void write(MessageWriter out) throws IOException;
    }

    @FunctionalInterface
    interface Writing<T> {
        void write(T value, MessageWriter out) throws IOException;
    }

    private void name(String name) throws IOException {
        if (display && out.getOutputContext().inObject()) {
            out.writeFieldName(name);
        }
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
        if (!display) {
            out.writeStartArray();
            out.writeNumber(form);
        }
        return this;
    }

    void end() throws IOException {
        if (!display) {
            out.writeEndArray();
        }
    }

    <T> MessageWriter list(String name, Collection<T> values, Writing<T> element) throws IOException {
        name(name);
        out.writeStartArray();
        for (T value : values) {
            element.write(value, this);
        }
        out.writeEndArray();
        return this;
    }

    /** Writes a list of values that call {@link #open} and {@link #end} themselves. */
    <T> MessageWriter objects(String name, Collection<T> values, Writing<T> fields) throws IOException {
        return list(name, values, display ? (value, same) -> object(out -> fields.write(value, out)) : fields);
    }

    void object(Fields fields) throws IOException {
        out.writeStartObject();
        fields.write(this);
        out.writeEndObject();
    }

    /** Writes a list of values with several fields. Each is an array, so that a later release can add fields. */
    <T> MessageWriter rows(String name, Collection<T> values, Writing<T> fields) throws IOException {
        if (display) {
            return objects(name, values, fields);
        }
        return list(name, values, (value, same) -> {
            out.writeStartArray();
            fields.write(value, this);
            out.writeEndArray();
        });
    }

    MessageWriter number(String name, long value) throws IOException {
        name(name);
        out.writeNumber(value);
        return this;
    }

    /** Writes a duration in nanoseconds. Longer ones than 292 years are shortened to that. */
    MessageWriter nanos(String name, Duration value) throws IOException {
        if (display) {
            return text(name, value.toString());
        }
        return number(name, value.compareTo(LONGEST) > 0 ? Long.MAX_VALUE : value.toNanos());
    }

    /** Displayed in hexadecimal, because many JSON readers cannot hold 64 bits exactly. */
    MessageWriter hash(String name, long value) throws IOException {
        return display ? text(name, Long.toHexString(value)) : number(name, value);
    }

    MessageWriter flag(String name, boolean value) throws IOException {
        name(name);
        out.writeBoolean(value);
        return this;
    }

    MessageWriter text(String name, @Nullable String value) throws IOException {
        name(name);
        out.writeString(value);
        return this;
    }

    MessageWriter constant(String name, int number, String text) throws IOException {
        return display ? text(name, text) : number(name, number);
    }

    MessageWriter node(String name, NodeId node) throws IOException {
        if (display) {
            return text(name, node.toString());
        }
        Integer known = nodes.putIfAbsent(node, nodes.size());
        return known == null ? text(name, node.name()).number("incarnation", node.incarnation()) : number(name, known);
    }

    MessageWriter key(String name, InstanceKey key) throws IOException {
        return display ? text(name, key.toString()) : text("app", key.app()).text("id", key.id());
    }

    MessageWriter recordName(RecordName name) throws IOException {
        return key("key", name.key()).flag("override", name.of() == RecordName.Of.OVERRIDE);
    }

    MessageWriter version(Version version) throws IOException {
        if (display) {
            out.writeObjectFieldStart("version");
        }
        number("dirty", version.dirty())
                .number("life", version.life())
                .flag("cancelled", version.cancelled())
                .number("epoch", version.epoch())
                .flag("tombstone", version.tombstone())
                .hash("contentHash", version.contentHash())
                .node("home", version.home());
        if (display) {
            out.writeEndObject();
        }
        return this;
    }

    MessageWriter dot(Dot dot) throws IOException {
        return display
                ? text("dot", dot.toString())
                : node("writer", dot.writer()).number("seq", dot.seq());
    }

    /** Writes the fields that decide which of two records of an instance is newer. */
    MessageWriter instance(InstanceKey key, Version version, Dot dot) throws IOException {
        return key("instance", key).version(version).dot(dot);
    }

    MessageWriter override(InstanceKey key, @Nullable InstanceStatus status, long stamp, Dot dot) throws IOException {
        return key("override", key)
                .text("status", status == null ? null : status.name())
                .number("stamp", stamp)
                .dot(dot);
    }

    MessageWriter vector(String name, Vector vector) throws IOException {
        return numbers(name, vector.reached(), (entry, list) -> list.node("writer", entry.getKey())
                .number("seq", entry.getValue()));
    }

    MessageWriter retired(SortedMap<String, Long> retired) throws IOException {
        return numbers("retired", retired, (entry, list) -> list.text("name", entry.getKey())
                .number("incarnation", entry.getValue()));
    }

    private <K> MessageWriter numbers(String name, Map<K, Long> numbers, Writing<Map.Entry<K, Long>> element)
            throws IOException {
        if (!display) {
            return list(name, numbers.entrySet(), element);
        }
        out.writeObjectFieldStart(name);
        for (Map.Entry<K, Long> entry : numbers.entrySet()) {
            out.writeNumberField(entry.getKey().toString(), entry.getValue());
        }
        out.writeEndObject();
        return this;
    }

    MessageWriter cursor(String name, @Nullable Cursor cursor) throws IOException {
        if (cursor == null || display) {
            return text(name, cursor == null ? null : "bucket " + cursor.bucket() + ", after " + cursor.after());
        }
        InstanceKey after = cursor.after();
        number("bucket", cursor.bucket()).flag("after", after != null);
        return after == null ? this : key("key", after);
    }

    /** The key is secret and is not displayed. */
    MessageWriter digestKey(DigestKey key) throws IOException {
        return display ? this : number("high", key.high()).number("low", key.low());
    }

    /** Encodes each sum in eight bytes. Hashes use all 64 bits, so numbers of variable length would be longer. */
    MessageWriter sums(List<Long> sums) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sums.size() * Long.BYTES);
        sums.forEach(bytes::putLong);
        out.writeBinary(bytes.array());
        return this;
    }

    MessageWriter json(String name, byte[] members) throws IOException {
        if (display) {
            name(name);
            out.writeRawValue("{" + new String(members, StandardCharsets.UTF_8) + "}");
        } else {
            out.writeBinary(members);
        }
        return this;
    }

    MessageWriter document(String name, String text) throws IOException {
        return display ? text(name, text) : json(name, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
