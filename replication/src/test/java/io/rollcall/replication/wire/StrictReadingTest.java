package io.rollcall.replication.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.smile.SmileFactory;
import com.fasterxml.jackson.dataformat.smile.SmileGenerator;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.record.InstanceRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Valid Smile documents that are not quite valid messages. */
class StrictReadingTest {
    private static final Instance INSTANCE = Instance.of("ORDERS", "a", "h", "1.1.1.1", new Port(1, true));

    @FunctionalInterface
    private interface Saying {
        void say(SmileGenerator smile) throws IOException;
    }

    /** Starts a message, without its end. */
    private static byte[] message(long version, int number, Saying content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SmileFactory factory = SmileFactory.builder()
                .disable(SmileGenerator.Feature.ENCODE_BINARY_AS_7BIT)
                .build();
        try (SmileGenerator smile = factory.createGenerator(bytes)) {
            smile.writeStartArray();
            smile.writeNumber(version);
            smile.writeNumber(number);
            smile.writeString("sender");
            smile.writeNumber(1);
            content.say(smile);
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return bytes.toByteArray();
    }

    private static void assertRefused(PeerRequest.Kind kind, String why, Saying content) {
        byte[] message = message(1, kind.number, content);
        assertThatThrownBy(() -> PeerCodec.decodeRequest(kind, message))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining(why);
    }

    /** Checks that a repair with this record is refused. */
    private static void assertRecordRefused(String why, Saying record) {
        assertRefused(PeerRequest.Kind.REPAIR, why, smile -> {
            smile.writeStartArray();
            smile.writeEndArray();
            smile.writeStartArray();
            smile.writeStartArray();
            record.say(smile);
        });
    }

    /** Checks that a repair with this record and a valid one is read as the valid one alone. */
    private static void assertRecordLeftOut(String why, Saying record) {
        byte[] alone = message(1, 0, record);
        assertThatThrownBy(() -> readRecordAfterHead(alone))
                .hasMessageContaining("ORDERS")
                .hasMessageContaining(why);

        byte[] repair = message(1, PeerRequest.Kind.REPAIR.number, smile -> {
            smile.writeStartArray();
            smile.writeEndArray();
            smile.writeStartArray();
            smile.writeStartArray();
            record.say(smile);
            smile.writeStartArray();
            statement(smile, EurekaJson.statement(INSTANCE), "UP", 30);
            smile.writeEndArray();
            for (int list = 0; list < 2; list++) {
                smile.writeStartArray();
                smile.writeEndArray();
            }
            smile.writeEndArray();
        });
        try {
            var read = (PeerRequest.Repair)
                    PeerCodec.decodeRequest(PeerRequest.Kind.REPAIR, repair).message();
            assertThat(read.records())
                    .extracting(each -> ((InstanceRecord) each).encoded())
                    .containsExactly(EncodedInstance.of(INSTANCE));
        } catch (MalformedMessageException refused) {
            throw new AssertionError(refused);
        }
    }

    private static void readRecordAfterHead(byte[] message) throws IOException {
        try (MessageReader in = new MessageReader(message)) {
            in.open("message");
            in.number("version");
            in.number("kind");
            in.node("sender");
            RecordLayout.read(in.number("form"), in);
        }
    }

    private static void keyAndVersion(SmileGenerator smile, boolean tombstone, long contentHash) throws IOException {
        smile.writeString("ORDERS");
        smile.writeString("a");
        smile.writeNumber(1);
        smile.writeNumber(1);
        smile.writeBoolean(false);
        smile.writeNumber(1);
        smile.writeBoolean(tombstone);
        smile.writeNumber(contentHash);
        smile.writeNumber(0);
        smile.writeNumber(0);
        smile.writeNumber(9);
    }

    private static void statement(SmileGenerator smile, byte[] members, String status, int lease) throws IOException {
        smile.writeNumber(RecordLayout.INSTANCE);
        keyAndVersion(smile, false, EncodedInstance.of(INSTANCE).contentHash());
        smile.writeBinary(members);
        smile.writeString(status);
        smile.writeNumber(lease);
        smile.writeNumber(90);
        smile.writeEndArray();
    }

    private static byte[] members(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void a_newer_message_format_is_refused_by_its_version_number() {
        byte[] message = message(2, 3, smile -> {});
        assertThatThrownBy(() -> PeerCodec.decodeRequest(PeerRequest.Kind.DIGEST, message))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("form 2");
    }

    @Test
    void additional_and_missing_fields_are_refused() {
        assertRefused(PeerRequest.Kind.DIGEST, "message goes on: found VALUE_NUMBER_INT", smile -> {
            for (int i = 0; i < 4; i++) {
                smile.writeNumber(i);
            }
            smile.writeEndArray();
        });
        assertRefused(PeerRequest.Kind.DIGEST, "root: expected VALUE_NUMBER_INT, found END_ARRAY", smile -> {
            smile.writeNumber(1);
            smile.writeNumber(2);
            smile.writeEndArray();
        });
    }

    @Test
    void invalid_references_to_nodes_are_refused() {
        assertRefused(PeerRequest.Kind.FORWARD, "home is node 1 of 1", smile -> smile.writeNumber(1));
        assertRefused(PeerRequest.Kind.FORWARD, "a node needs a name", smile -> {
            smile.writeString(" ");
            smile.writeNumber(1);
        });
        assertRefused(PeerRequest.Kind.FORWARD, "written out twice", smile -> {
            smile.writeString("sender");
            smile.writeNumber(1);
        });
    }

    @Test
    void a_vector_that_names_a_writer_twice_is_refused() {
        assertRefused(PeerRequest.Kind.PULL, "sender@1 is named twice, in vector 1", smile -> {
            smile.writeStartArray();
            for (int i = 0; i < 2; i++) {
                smile.writeNumber(0);
                smile.writeNumber(5 + i);
            }
        });
    }

    @Test
    void a_long_list_is_refused_as_soon_as_it_exceeds_the_limit() {
        assertRefused(PeerRequest.Kind.BATCH, "more than 10000 preserved", smile -> {
            smile.writeStartArray();
            smile.writeStartArray();
            smile.writeNumber(1);
            for (int empty = 0; empty < 2; empty++) {
                smile.writeStartArray();
                smile.writeEndArray();
            }
            smile.writeStartArray();
            smile.writeNumber(0);
            for (int i = 1; i < 10_000; i++) {
                smile.writeString("n" + i);
                smile.writeNumber(1);
            }
            smile.writeNumber(0);
        });
    }

    @Test
    void numbers_out_of_range_are_refused() {
        assertRefused(PeerRequest.Kind.DIGEST, "expected VALUE_NUMBER_INT", smile -> smile.writeNumber(1.0));
        assertRefused(
                PeerRequest.Kind.DIGEST,
                "more than 64 bits",
                smile -> smile.writeNumber(java.math.BigInteger.ONE.shiftLeft(70)));
        assertRecordRefused("no record has form 9", smile -> smile.writeNumber(9));
        assertRefused(PeerRequest.Kind.PULL, "bucket is 1024", smile -> {
            smile.writeStartArray();
            smile.writeEndArray();
            smile.writeBoolean(true);
            smile.writeNumber(1_024);
        });
    }

    @Test
    void a_key_that_cannot_be_part_of_a_path_is_refused() {
        assertRecordRefused("U+002F", smile -> {
            smile.writeNumber(RecordLayout.TOMBSTONE);
            smile.writeString("ORDERS");
            smile.writeString("a/b");
        });
        Map.of(
                        "O".repeat(256),
                        "at most 255",
                        "O".repeat(385),
                        "characters, more than 384",
                        "A B/ORDERS",
                        "not a namespace",
                        "PUBLIC/ORDERS",
                        "needs no prefix",
                        "DEV/A/B",
                        "U+002F")
                .forEach((app, why) -> assertRecordRefused(why, smile -> {
                    smile.writeNumber(RecordLayout.TOMBSTONE);
                    smile.writeString(app);
                    smile.writeString("o-1");
                }));
    }

    @Test
    void a_tombstone_without_a_known_reason_is_refused() {
        assertRecordRefused("TombstoneReason.BOREDOM", smile -> {
            smile.writeNumber(RecordLayout.TOMBSTONE);
            keyAndVersion(smile, true, 0);
            smile.writeString("BOREDOM");
        });
        assertRecordRefused("cancelled, and the reason is CANCEL", smile -> {
            smile.writeNumber(RecordLayout.TOMBSTONE);
            keyAndVersion(smile, true, 0);
            smile.writeString("CANCEL");
        });
    }

    @Test
    void an_invalid_statement_is_refused() {
        byte[] members = EurekaJson.statement(INSTANCE);
        assertRecordLeftOut("not JSON", smile -> statement(smile, members("\"app\":"), "UP", 30));
        assertRecordLeftOut("Missing appName", smile -> statement(smile, members(""), "UP", 30));
        assertRecordRefused("InstanceStatus.SLEEPY", smile -> statement(smile, members, "SLEEPY", 30));
        assertRecordRefused("seconds between renewals is 0", smile -> statement(smile, members, "UP", 0));
        assertRecordLeftOut("not UTF-8", smile -> statement(smile, new byte[] {'"', (byte) 0xC3}, "UP", 30));
    }

    /** The bytes are copied into answers, so a statement that closes its JSON object could add content after it. */
    @Test
    void a_statement_that_closes_its_json_object_is_refused() {
        String members = new String(EurekaJson.statement(INSTANCE), StandardCharsets.UTF_8);
        byte[] apart = members(members + "} {" + members);
        assertRecordLeftOut("something follows", smile -> statement(smile, apart, "UP", 30));
        byte[] listed = members(members + "},{" + members);
        assertRecordLeftOut("not JSON", smile -> statement(smile, listed, "UP", 30));
    }

    @Test
    void a_statement_of_another_instance_is_refused() {
        byte[] other = EurekaJson.statement(Instance.of("ORDERS", "b", "h", "1.1.1.1", new Port(1, true)));
        assertRecordLeftOut("another instance", smile -> statement(smile, other, "UP", 30));
    }

    @Test
    void a_statement_above_the_size_limit_stops_no_other_record() {
        byte[] grown = new byte[WireLimits.STATEMENT_BYTES + 1];
        assertRecordLeftOut("more than 4194304", smile -> statement(smile, grown, "UP", 30));
    }

    @Test
    void the_hash_of_a_statement_is_verified() {
        byte[] changed = EurekaJson.statement(Instance.of("ORDERS", "a", "h", "6.6.6.6", new Port(1, true)));
        assertRecordLeftOut("another hash", smile -> statement(smile, changed, "UP", 30));
        assertRecordLeftOut("another hash", smile -> statement(smile, EurekaJson.statement(INSTANCE), "DOWN", 30));
    }

    @Test
    void a_message_above_the_size_limit_is_refused_without_decoding() {
        byte[] message = Arrays.copyOf(new byte[0], WireLimits.MESSAGE_BYTES + 1);
        assertThatThrownBy(() -> PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, message))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("more than 16777216");
    }

    /** The declared length must not be trusted. */
    @Test
    void a_declared_length_beyond_the_end_of_the_message_is_refused() {
        byte[] claim = message(1, PeerRequest.Kind.BUCKETS.number, smile -> {
            smile.writeNumber(1);
            smile.writeNumber(2);
            smile.writeRaw((byte) 0xFD);
            // The length 2^31 - 1 in Smile's encoding: seven bits in each byte, six in the last.
            for (int part : new int[] {0x0F, 0x7F, 0x7F, 0x7F, 0xBF}) {
                smile.writeRaw((byte) part);
            }
        });
        assertThatThrownBy(() -> PeerCodec.decodeRequest(PeerRequest.Kind.BUCKETS, claim))
                .isInstanceOf(MalformedMessageException.class);
    }
}
