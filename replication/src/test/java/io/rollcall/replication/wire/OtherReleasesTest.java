package io.rollcall.replication.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.dataformat.smile.SmileFactory;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.wire.OutboxItem.Summary.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Messages from and to nodes of release 7, and of a later release. */
class OtherReleasesTest {
    private static final NodeId A = new NodeId("a", 1);
    private static final NodeId B = new NodeId("b", 2);
    private static final Progress HELD = new Progress(B, 5, 6, Silence.HELD, Duration.ZERO);

    private static PeerRequest summary(Progress... writers) {
        return new PeerRequest.Batch(List.of(new OutboxItem.Summary(List.of(writers), new TreeMap<>(), List.of())));
    }

    private static String tokens(int release, PeerRequest request) throws IOException {
        StringJoiner text = new StringJoiner(" ");
        try (JsonParser parser = new SmileFactory().createParser(PeerCodec.encodeFor(release, A, request))) {
            while (parser.nextToken() != null) {
                text.add(parser.getText());
            }
        }
        return text.toString();
    }

    private static byte[] ofRelease99(MessageWriter.Fields fields) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (MessageWriter out = MessageWriter.smile(bytes, 99)) {
            fields.write(out.open(2).number("release", 99));
            out.since(99, OtherReleasesTest::unknownFields).end();
        }
        return bytes.toByteArray();
    }

    private static void unknownFields(MessageWriter out) throws IOException {
        out.node("", new NodeId("c", 3))
                .flag("", true)
                .text("", null)
                .document("", "bytes")
                .rows("", List.of(B), (node, row) -> row.node("", node));
    }

    @Test
    void each_release_gets_the_fields_that_it_knows() throws IOException {
        assertThat(tokens(7, summary(HELD))).isEqualTo("[ 1 1 a 1 [ [ 1 [ b 2 5 6 1 5 6 ] [ ] [ ] ] ] ]");
        assertThat(tokens(8, summary(HELD)))
                .isEqualTo("[ 2 " + Releases.CURRENT + " 1 a 1 [ [ 1 [ [ b 2 5 6 1 0 ] ] [ ] [ ] ] ] ]");

        PeerRequest pull = new PeerRequest.Pull(Vector.EMPTY, false, null);
        assertThat(tokens(7, pull)).isEqualTo("[ 1 2 a 1 [ rollcall:home-report 0 0 ] false null ]");
        assertThat(tokens(8, pull)).endsWith(" 2 a 1 [ ] false null ]");
    }

    @Test
    void only_release_8_gets_the_applications_of_a_drain() throws IOException {
        PeerRequest query = new PeerRequest.DeliveryQuery(5, Vector.EMPTY, 0, Namespace.PUBLIC, Set.of("PAY", "CART"));

        assertThat(tokens(7, query)).isEqualTo("[ 1 8 a 1 5 [ ] 0 ]");
        assertThat(tokens(8, query)).endsWith(" 8 a 1 5 [ ] 0 public [ CART PAY ] ]");
        assertThat(PeerCodec.decodeRequest(PeerRequest.Kind.TOLD, PeerCodec.encode(A, query))
                        .message())
                .isEqualTo(query);
    }

    @Test
    void only_release_8_gets_the_age_of_a_vouch_in_a_summary() throws IOException {
        PeerRequest aged = summary(new Progress(B, 5, 6, Silence.HELD, Duration.ofMinutes(5)));

        for (int release : List.of(7, 8)) {
            assertThat(PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, PeerCodec.encodeFor(release, A, aged))
                            .message())
                    .isEqualTo(release == 7 ? summary(HELD) : aged);
        }
    }

    @Test
    void only_release_8_gets_the_hold_of_a_stay() throws IOException {
        RememberedHome home = new RememberedHome(B, 1, Duration.ZERO, Duration.ZERO, Duration.ZERO);
        HomeReport.Hold hold = new HomeReport.Hold(true, Duration.ofMinutes(11));
        HomeReport report = new HomeReport(Vector.EMPTY, List.of(new HomeReport.Stay(home, Duration.ZERO, null, hold)));
        PeerAnswer part = new PeerAnswer.Part(
                true,
                true,
                Vector.EMPTY,
                Vector.EMPTY,
                new TreeMap<>(),
                List.of(),
                new DigestKey(1, 2),
                List.of(),
                null,
                report);

        for (int release : List.of(7, 8)) {
            var read = (PeerAnswer.Part)
                    PeerCodec.decodeAnswer(PeerRequest.Kind.PULL, PeerCodec.encodeFor(release, A, 3, part))
                            .message();
            assertThat(read.report().stays().get(0).hold()).isEqualTo(release == 7 ? HomeReport.Hold.USUAL : hold);
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_format_of_release_7_loses_nothing(PeerRequest.Kind kind) throws IOException {
        for (long seed = 1; seed <= 20; seed++) {
            MessageGenerator generator = new MessageGenerator(seed);
            PeerAnswer answer = generator.answer(kind);
            assertThat(PeerCodec.decodeAnswer(kind, PeerCodec.encodeFor(7, A, 3, answer)))
                    .isEqualTo(new FromPeer<>(A, 7, 3, answer));
            // A pull gains a writer.
            if (kind != PeerRequest.Kind.PULL) {
                PeerRequest request = generator.request(kind);
                assertThat(PeerCodec.decodeRequest(kind, PeerCodec.encodeFor(7, A, request)))
                        .isEqualTo(new FromPeer<>(A, 7, 0, request));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void unknown_fields_at_the_end_of_a_message_are_skipped(PeerRequest.Kind kind) throws IOException {
        MessageGenerator generator = new MessageGenerator(1);
        PeerRequest request = generator.request(kind);
        PeerAnswer answer = Stream.generate(() -> generator.answer(kind))
                .filter(kind.answerType::isInstance)
                .findFirst()
                .orElseThrow();

        byte[] asked =
                ofRelease99(out -> request.write(out.number("kind", kind.number).node("sender", A)));
        byte[] answered = ofRelease99(out -> answer.write(
                out.number("kind", 10L + kind.number).node("sender", A).number("newest", 3)));

        assertThat(PeerCodec.decodeRequest(kind, asked)).isEqualTo(new FromPeer<>(A, 99, 0, request));
        assertThat(PeerCodec.decodeAnswer(kind, answered)).isEqualTo(new FromPeer<>(A, 99, 3, answer));
    }

    @Test
    void unknown_items_and_unknown_fields_of_rows_shift_no_later_node() throws IOException {
        MessageWriter.Fields unknown = out -> out.since(99, OtherReleasesTest::unknownFields);
        MessageWriter.Writing<Integer> row = (silence, out) -> unknown.write(out.node("writer", B)
                .number("seq", 5)
                .number("beat", 6)
                .number("silence", silence)
                .number("sinceVouched", 0));
        byte[] batch = ofRelease99(
                out -> out.number("kind", 1).node("sender", A).list("items", List.of(42, 1), (form, item) -> {
                    item.open(form);
                    if (form == 1) {
                        item.rows("writers", List.of(1, 42), row)
                                .retired(new TreeMap<>())
                                .list("preserved", List.of(), row);
                    }
                    unknown.write(item);
                    item.end();
                }));

        assertThat(PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, batch).message())
                .isEqualTo(summary(HELD, new Progress(B, 5, 6)));
    }

    @Test
    void an_added_field_may_name_a_node_that_later_fields_name_again() throws IOException {
        byte[] bytes = ofRelease99(out -> out.since(99, added -> added.node("", B))
                .node("", A)
                .node("", B)
                .node("", A));
        try (MessageReader in = new MessageReader(bytes)) {
            in.open("message");
            in.number("version");
            in.readRelease();
            assertThat(List.of(in.added(added -> added.node(""), A), in.node(""), in.node(""), in.node("")))
                    .containsExactly(B, A, B, A);
        }
    }
}
