package io.rollcall.replication.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.smile.SmileFactory;
import com.fasterxml.jackson.dataformat.smile.SmileParser;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.Bucket;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.record.Version;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the fields of a message in the order in which {@link MessageWriter} wrote them. Each element must have the type
 * and the limits of its position, and memory grows only with the bytes that have arrived. The first argument of most
 * methods names the element for error messages.
 */
final class MessageReader implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(MessageReader.class);

    private static final SmileFactory FACTORY = SmileFactory.builder()
            .enable(SmileParser.Feature.REQUIRE_HEADER)
            .streamReadConstraints(WireLimits.PARSER)
            .build();

    private final int length;
    private final SmileParser smile;
    private final List<NodeId> nodes = new ArrayList<>();
    private final Set<NodeId> named = new HashSet<>();
    private @Nullable JsonToken ahead;
    private int release;
    /** The list that is being read, for error messages, and the index of its element; -1 outside of lists. */
    private String place = "the message";

    private int position = -1;

    MessageReader(byte[] message) throws IOException {
        length = message.length;
        smile = FACTORY.createParser(message);
    }

    @FunctionalInterface
    interface Reading<T> {
        T read(MessageReader in) throws IOException;
    }

    private JsonToken next(String what) throws IOException {
        JsonToken token = ahead != null ? ahead : smile.nextToken();
        ahead = null;
        if (token == null) {
            throw refusal(what + " is missing");
        }
        return token;
    }

    private JsonToken peek(String what) throws IOException {
        ahead = next(what);
        return ahead;
    }

    private void expect(JsonToken wanted, String what) throws IOException {
        JsonToken found = next(what);
        if (found != wanted) {
            throw refusal(what + ": expected " + wanted + ", found " + found);
        }
    }

    /** Returns an exception that names the error and its position. */
    MalformedMessageException refusal(String wrong) {
        return new MalformedMessageException(wrong + where());
    }

    MalformedMessageException refusal(String wrong, Throwable cause) {
        return new MalformedMessageException(wrong + where(), cause);
    }

    private String where() {
        String where = position < 0 ? place : place + " " + position;
        return ", in " + where + " before byte " + smile.currentLocation().getByteOffset() + " of " + length;
    }

    void open(String what) throws IOException {
        expect(JsonToken.START_ARRAY, what);
    }

    void readRelease() throws IOException {
        release = (int) number("release", Releases.OLDEST_PEER, Integer.MAX_VALUE);
    }

    /** The sender's release. */
    int release() {
        return release;
    }

    /** Reads the fields of one call of {@link MessageWriter#since}. Returns {@code absent} if the sender lacks them. */
    <T> T added(Reading<T> fields, T absent) throws IOException {
        if (isAtEnd()) {
            return absent;
        }
        int known = nodes.size();
        T value = fields.read(this);
        while (nodes.size() > known) {
            named.remove(nodes.remove(nodes.size() - 1));
        }
        return value;
    }

    /** Ends an array, and skips the fields that a later release has added. The parser limits the depth of the recursion. */
    void end(String what) throws IOException {
        String field = "an unknown field";
        while (peek("the end of " + what) != JsonToken.END_ARRAY) {
            switch (peek(field)) {
                case START_ARRAY -> {
                    open(field);
                    end(field);
                }
                case VALUE_STRING -> text(field, Integer.MAX_VALUE);
                case VALUE_EMBEDDED_OBJECT -> bytes(field, WireLimits.MESSAGE_BYTES);
                case VALUE_TRUE, VALUE_FALSE, VALUE_NULL -> next(field);
                default -> number(field);
            }
        }
        next(what);
    }

    /** Reads what {@link MessageWriter#rows} wrote. */
    <T> List<T> rows(String what, int most, Reading<T> fields) throws IOException {
        return list(what, most, fields, true);
    }

    /** Reads a list. It leaves out a record whose statement is unreadable, which would otherwise block all others. */
    <T> List<T> list(String what, int most, Reading<T> element) throws IOException {
        return list(what, most, element, false);
    }

    private <T> List<T> list(String what, int most, Reading<T> element, boolean hasRows) throws IOException {
        open(what);
        String outer = place;
        int outerPosition = position;
        List<T> values = new ArrayList<>();
        for (int index = 0; peek(what) != JsonToken.END_ARRAY; index++) {
            place = what;
            position = index;
            if (index == most) {
                throw refusal("more than " + most + " " + what);
            }
            if (hasRows) {
                open("row");
            }
            try {
                values.add(element.read(this));
            } catch (RecordLayout.UnreadableStatementException unreadable) {
                end("record");
                log.warn(
                        "this node does not list an instance that it cannot read; cancel it, or register it with less metadata: {}",
                        unreadable.getMessage());
            }
            if (hasRows) {
                end("row");
            }
        }
        place = outer;
        position = outerPosition;
        end(what);
        return values;
    }

    <T> List<T> distinct(String what, int most, Reading<T> element) throws IOException {
        Set<T> seen = new HashSet<>();
        return list(what, most, in -> {
            T value = element.read(in);
            if (!seen.add(value)) {
                throw refusal(value + " is named twice");
            }
            return value;
        });
    }

    long number(String what) throws IOException {
        expect(JsonToken.VALUE_NUMBER_INT, what);
        if (smile.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw refusal(what + " has more than 64 bits");
        }
        return smile.getLongValue();
    }

    long number(String what, long least, long greatest) throws IOException {
        long value = number(what);
        if (value < least || value > greatest) {
            throw refusal(what + " is " + value + ", not within " + least + " and " + greatest);
        }
        return value;
    }

    long natural(String what) throws IOException {
        return number(what, 0, Long.MAX_VALUE);
    }

    /** Reads a number that this node may have to exceed later, such as a stamp; see {@link WireLimits#COUNTED}. */
    long counted(String what) throws IOException {
        return number(what, Long.MIN_VALUE, WireLimits.COUNTED);
    }

    int index(String what, int below) throws IOException {
        return (int) number(what, 0, below - 1L);
    }

    int positive(String what) throws IOException {
        return (int) number(what, 1, Integer.MAX_VALUE);
    }

    boolean flag(String what) throws IOException {
        JsonToken found = next(what);
        if (found != JsonToken.VALUE_TRUE && found != JsonToken.VALUE_FALSE) {
            throw refusal(what + ": expected true or false, found " + found);
        }
        return found == JsonToken.VALUE_TRUE;
    }

    /** Whether the message or list ends here, without an optional last field. */
    boolean isAtEnd() throws IOException {
        return peek("the end") == JsonToken.END_ARRAY;
    }

    /** Whether the next element is null; if so, skips it. */
    boolean isNull(String what) throws IOException {
        if (peek(what) != JsonToken.VALUE_NULL) {
            return false;
        }
        ahead = null;
        return true;
    }

    String name(String what) throws IOException {
        return text(what, WireLimits.NAME);
    }

    /** Reads a text. Rejects unpaired surrogates, which no node could write again. */
    String text(String what, int most) throws IOException {
        expect(JsonToken.VALUE_STRING, what);
        String text = smile.getText();
        if (text.length() > most) {
            throw refusal(what + " has " + text.length() + " characters, more than " + most);
        }
        if (!isWhole(text)) {
            throw refusal(what + " has half of a surrogate pair");
        }
        return text;
    }

    private static boolean isWhole(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && !Character.isSupplementaryCodePoint(text.codePointAt(i++))) {
                return false;
            }
        }
        return true;
    }

    byte[] bytes(String what, int most) throws IOException {
        expect(JsonToken.VALUE_EMBEDDED_OBJECT, what);
        // The parser allocates at most a quarter of a megabyte ahead of the data, so a false length costs no memory.
        byte[] bytes = smile.getBinaryValue();
        if (bytes.length > most) {
            throw refusal(what + " has " + bytes.length + " bytes, more than " + most);
        }
        return bytes;
    }

    /** Reads a text that may be longer than the parser's limit for strings. */
    String document(String what) throws IOException {
        return new String(bytes(what, WireLimits.MESSAGE_BYTES), StandardCharsets.UTF_8);
    }

    NodeId node(String what) throws IOException {
        if (peek(what) == JsonToken.VALUE_NUMBER_INT) {
            long index = number(what);
            if (index < 0 || index >= nodes.size()) {
                throw refusal(what + " is node " + index + " of " + nodes.size());
            }
            return nodes.get((int) index);
        }
        NodeId node = new NodeId(name(what), counted("incarnation"));
        if (nodes.size() == WireLimits.NODES) {
            throw refusal("more than " + WireLimits.NODES + " nodes");
        }
        if (!named.add(node)) {
            throw refusal("node " + node + " is written out twice");
        }
        nodes.add(node);
        return node;
    }

    /** Rejects a key that a path cannot name: no registry accepts one, so no valid message contains one. */
    InstanceKey key() throws IOException {
        return Namespace.requireStorable(
                InstanceKey.sharing(text("app", Namespace.MAX_STORED_LENGTH), name("instanceId")));
    }

    RecordName recordName() throws IOException {
        return new RecordName(key(), flag("of an override") ? RecordName.Of.OVERRIDE : RecordName.Of.INSTANCE);
    }

    Version version() throws IOException {
        return new Version(
                counted("dirty"),
                counted("life"),
                flag("cancelled"),
                counted("epoch"),
                flag("tombstone"),
                number("contentHash"),
                node("home"));
    }

    Dot dot() throws IOException {
        return new Dot(node("writer"), natural("seq"));
    }

    Vector vector(String what) throws IOException {
        SortedMap<NodeId, Long> reached = new TreeMap<>();
        list(what, WireLimits.NODES, in -> putOnce(reached, node("writer"), natural("seq")));
        return new Vector(reached);
    }

    SortedMap<String, Long> retired() throws IOException {
        SortedMap<String, Long> retired = new TreeMap<>();
        list("retired", WireLimits.NODES, in -> putOnce(retired, name("name"), counted("incarnation")));
        return retired;
    }

    private <K> K putOnce(Map<K, Long> into, K key, long value) throws IOException {
        if (into.putIfAbsent(key, value) != null) {
            throw refusal(key + " is named twice");
        }
        return key;
    }

    InstanceStatus status() throws IOException {
        return InstanceStatus.valueOf(name("status"));
    }

    @Nullable
    InstanceStatus statusOrNull() throws IOException {
        return isNull("status") ? null : status();
    }

    @Nullable
    Cursor cursor() throws IOException {
        return isNull("cursor") ? null : new Cursor(index("bucket", Bucket.COUNT), flag("after a key") ? key() : null);
    }

    DigestKey digestKey() throws IOException {
        return new DigestKey(number("digest key"), number("digest key"));
    }

    List<Long> sums() throws IOException {
        byte[] bytes = bytes("sums", Bucket.COUNT * Long.BYTES);
        if (bytes.length % Long.BYTES != 0) {
            throw refusal("the last sum is not whole");
        }
        ByteBuffer sums = ByteBuffer.wrap(bytes);
        return Stream.generate(sums::getLong).limit(bytes.length / Long.BYTES).toList();
    }

    /** Checks that no bytes follow the message. The parser cannot check this, because it skips Smile's end markers. */
    void nothingMore() throws IOException {
        if (smile.currentLocation().getByteOffset() != length) {
            throw refusal("something follows the message");
        }
    }

    @Override
    public void close() throws IOException {
        smile.close();
    }
}
