package io.rollcall.replication.wire;

import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.smile.SmileFactory;
import com.fasterxml.jackson.dataformat.smile.SmileGenerator;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.record.InstanceRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Valid Smile documents that are not quite valid messages. */
class StrictReadingTest {
    private static final Instance INSTANCE = Instance.of("ORDERS", "a", "h", "1.1.1.1", new Port(1, true));
    private static final byte[] MEMBERS = EurekaJson.statement(INSTANCE);

    private static final JsonToken OPEN = JsonToken.START_ARRAY;
    private static final JsonToken END = JsonToken.END_ARRAY;
    private static final List<JsonToken> EMPTY = List.of(OPEN, END);

    /** Returns a message with these tokens after its head. A list stands for its tokens, and a {@link Byte} is raw. */
    private static byte[] message(long version, int number, Object... content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SmileFactory factory = SmileFactory.builder()
                .disable(SmileGenerator.Feature.ENCODE_BINARY_AS_7BIT)
                .build();
        try (SmileGenerator smile = factory.createGenerator(bytes)) {
            write(smile, List.of(OPEN, version, Releases.CURRENT, number, "sender", 1, List.of(content)));
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return bytes.toByteArray();
    }

    private static void write(SmileGenerator smile, List<?> tokens) throws IOException {
        for (Object token : tokens) {
            if (token instanceof List<?> more) {
                write(smile, more);
            } else if (token instanceof Byte raw) {
                smile.writeRaw(raw);
            } else if (token == OPEN) {
                smile.writeStartArray();
            } else if (token == END) {
                smile.writeEndArray();
            } else {
                smile.writeObject(token);
            }
        }
    }

    private static void assertRefused(PeerRequest.Kind kind, String why, Object... content) {
        byte[] message = message(2, kind.number, content);
        assertThatThrownBy(() -> PeerCodec.decodeRequest(kind, message))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining(why);
    }

    /** Checks that a repair with this record is refused. */
    private static void assertRecordRefused(String why, Object... record) {
        assertRefused(PeerRequest.Kind.REPAIR, why, EMPTY, OPEN, OPEN, List.of(record));
    }

    /** Checks that a repair with this record and a valid one is read as the valid one alone. */
    private static void assertRecordLeftOut(String why, List<?> record) throws MalformedMessageException {
        byte[] alone = message(2, 0, record);
        assertThatThrownBy(() -> readRecordAfterHead(alone))
                .hasMessageContaining("ORDERS")
                .hasMessageContaining(why);

        List<?> records = List.of(OPEN, OPEN, record, OPEN, statement(MEMBERS, "UP", 30), END);
        byte[] repair = message(2, PeerRequest.Kind.REPAIR.number, EMPTY, records, EMPTY, EMPTY, END);
        var read = (PeerRequest.Repair)
                PeerCodec.decodeRequest(PeerRequest.Kind.REPAIR, repair).message();
        assertThat(read.records())
                .extracting(each -> ((InstanceRecord) each).encoded())
                .containsExactly(EncodedInstance.of(INSTANCE));
    }

    private static void readRecordAfterHead(byte[] message) throws IOException {
        try (MessageReader in = new MessageReader(message)) {
            in.open("message");
            in.number("version");
            in.readRelease();
            in.number("kind");
            in.node("sender");
            RecordLayout.read(in.number("form"), in);
        }
    }

    /** The key, the version and the dot of a record. */
    private static List<?> keyAndVersion(boolean tombstone, long contentHash) {
        return List.of("ORDERS", "a", List.of(1, 1, false, 1, tombstone, contentHash, 0), List.of(0, 9));
    }

    private static List<?> statement(byte[] members, String status, int lease) {
        long hash = EncodedInstance.of(INSTANCE).contentHash();
        return List.of(RecordLayout.INSTANCE, keyAndVersion(false, hash), members, status, lease, 90, END);
    }

    @Test
    void a_newer_message_format_is_refused_by_its_version_number() {
        byte[] message = message(3, 3);
        assertThatThrownBy(() -> PeerCodec.decodeRequest(PeerRequest.Kind.DIGEST, message))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("form 3");
    }

    @Test
    void unknown_fields_keep_the_types_and_the_depth_of_the_format() {
        assertRefused(PeerRequest.Kind.DIGEST, "an unknown field: expected", 0, 1, 2, 0.5, END);
        assertRefused(PeerRequest.Kind.DIGEST, "nesting depth", 0, 1, 2, Collections.nCopies(100, OPEN));
    }

    @Test
    void missing_fields_are_refused() {
        assertRefused(PeerRequest.Kind.DIGEST, "root: expected VALUE_NUMBER_INT, found END_ARRAY", 1, 2, END);
    }

    @Test
    void invalid_references_to_nodes_are_refused() {
        assertRefused(PeerRequest.Kind.FORWARD, "home is node 1 of 1", 1);
        assertRefused(PeerRequest.Kind.FORWARD, "a node needs a name", " ", 1);
        assertRefused(PeerRequest.Kind.FORWARD, "written out twice", "sender", 1);
    }

    @Test
    void a_vector_that_names_a_writer_twice_is_refused() {
        assertRefused(PeerRequest.Kind.PULL, "sender@1 is named twice, in vector 1", OPEN, 0, 5, 0, 6);
    }

    @Test
    void a_long_list_is_refused_as_soon_as_it_exceeds_the_limit() {
        List<?> summary = List.of(OPEN, OPEN, 1, EMPTY, EMPTY);
        List<?> nodes =
                IntStream.range(1, 10_000).mapToObj(i -> List.of("n" + i, 1)).toList();
        assertRefused(PeerRequest.Kind.BATCH, "more than 10000 preserved", summary, OPEN, 0, nodes, 0);
    }

    @Test
    void numbers_out_of_range_are_refused() {
        assertRefused(PeerRequest.Kind.DIGEST, "expected VALUE_NUMBER_INT", 1.0);
        assertRefused(PeerRequest.Kind.DIGEST, "more than 64 bits", BigInteger.ONE.shiftLeft(70));
        assertRecordRefused("no record has form 9", 9);
        assertRefused(PeerRequest.Kind.PULL, "bucket is 1024", EMPTY, true, 1_024);
    }

    @Test
    void a_key_that_cannot_be_part_of_a_path_is_refused() {
        assertRecordRefused("U+002F", RecordLayout.TOMBSTONE, "ORDERS", "a/b");
        assertRecordRefused("at most 255", RecordLayout.TOMBSTONE, "O".repeat(256), "o-1");
        assertRecordRefused("characters, more than 384", RecordLayout.TOMBSTONE, "O".repeat(385), "o-1");
        assertRecordRefused("not a namespace", RecordLayout.TOMBSTONE, "A B/ORDERS", "o-1");
        assertRecordRefused("needs no prefix", RecordLayout.TOMBSTONE, "PUBLIC/ORDERS", "o-1");
        assertRecordRefused("U+002F", RecordLayout.TOMBSTONE, "DEV/A/B", "o-1");
    }

    @Test
    void a_tombstone_without_a_known_reason_is_refused() {
        List<?> tombstone = List.of(RecordLayout.TOMBSTONE, keyAndVersion(true, 0));
        assertRecordRefused("TombstoneReason.BOREDOM", tombstone, "BOREDOM");
        assertRecordRefused("cancelled, and the reason is CANCEL", tombstone, "CANCEL");
    }

    @Test
    void an_invalid_statement_is_refused() throws MalformedMessageException {
        assertRecordLeftOut("not JSON", statement(utf8("\"app\":"), "UP", 30));
        assertRecordLeftOut("Missing appName", statement(utf8(""), "UP", 30));
        assertRecordRefused("InstanceStatus.SLEEPY", statement(MEMBERS, "SLEEPY", 30));
        assertRecordRefused("seconds between renewals is 0", statement(MEMBERS, "UP", 0));
        assertRecordLeftOut("not UTF-8", statement(new byte[] {'"', (byte) 0xC3}, "UP", 30));
    }

    /** The bytes are copied into answers, so a statement that closes its JSON object could add content after it. */
    @Test
    void a_statement_that_closes_its_json_object_is_refused() throws MalformedMessageException {
        String members = new String(MEMBERS, StandardCharsets.UTF_8);
        assertRecordLeftOut("something follows", statement(utf8(members + "} {" + members), "UP", 30));
        assertRecordLeftOut("not JSON", statement(utf8(members + "},{" + members), "UP", 30));
    }

    @Test
    void a_statement_of_another_instance_is_refused() throws MalformedMessageException {
        byte[] other = EurekaJson.statement(Instance.of("ORDERS", "b", "h", "1.1.1.1", new Port(1, true)));
        assertRecordLeftOut("another instance", statement(other, "UP", 30));
    }

    @Test
    void a_statement_above_the_size_limit_stops_no_other_record() throws MalformedMessageException {
        assertRecordLeftOut("more than 4194304", statement(new byte[WireLimits.STATEMENT_BYTES + 1], "UP", 30));
    }

    @Test
    void the_hash_of_a_statement_is_verified() throws MalformedMessageException {
        byte[] changed = EurekaJson.statement(Instance.of("ORDERS", "a", "h", "6.6.6.6", new Port(1, true)));
        assertRecordLeftOut("another hash", statement(changed, "UP", 30));
        assertRecordLeftOut("another hash", statement(MEMBERS, "DOWN", 30));
    }

    @Test
    void a_message_above_the_size_limit_is_refused_without_decoding() {
        byte[] message = new byte[WireLimits.MESSAGE_BYTES + 1];
        assertThatThrownBy(() -> PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, message))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("more than 16777216");
    }

    /** The declared length must not be trusted. */
    @Test
    void a_declared_length_beyond_the_end_of_the_message_is_refused() {
        // The length 2^31 - 1 in Smile's encoding: seven bits in each byte, six in the last.
        List<Byte> length = List.of((byte) 0x0F, (byte) 0x7F, (byte) 0x7F, (byte) 0x7F, (byte) 0xBF);
        byte[] claim = message(2, PeerRequest.Kind.BUCKETS.number, 1, 2, (byte) 0xFD, length);
        assertThatThrownBy(() -> PeerCodec.decodeRequest(PeerRequest.Kind.BUCKETS, claim))
                .isInstanceOf(MalformedMessageException.class);
    }
}
