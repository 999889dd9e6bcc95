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

/** Messages from and to nodes of the last release, and of a later one. */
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
        try (MessageWriter out = new MessageWriter(bytes, 99)) {
            fields.write(out.open(2).number(99));
            out.since(99, OtherReleasesTest::unknownFields).end();
        }
        return bytes.toByteArray();
    }

    private static void unknownFields(MessageWriter out) throws IOException {
        out.node(new NodeId("c", 3))
                .flag(true)
                .text(null)
                .document("bytes")
                .rows(List.of(B), (node, row) -> row.node(node));
    }

    @Test
    void the_last_release_gets_the_fields_that_it_knows() throws IOException {
        assertThat(tokens(8, summary(HELD)))
                .isEqualTo("[ 2 " + Releases.CURRENT + " 1 a 1 [ [ 1 [ [ b 2 5 6 1 0 ] ] [ ] [ ] ] ] ]");

        PeerRequest pull = new PeerRequest.Pull(Vector.EMPTY, false, null);
        assertThat(tokens(8, pull)).endsWith(" 2 a 1 [ ] false null ]");
    }

    @Test
    void a_query_for_a_drain_names_its_applications() throws IOException {
        PeerRequest query = new PeerRequest.DeliveryQuery(5, Vector.EMPTY, 0, Namespace.PUBLIC, Set.of("PAY", "CART"));

        assertThat(tokens(8, query)).endsWith(" 8 a 1 5 [ ] 0 public [ CART PAY ] ]");
        assertThat(PeerCodec.decodeRequest(PeerRequest.Kind.TOLD, PeerCodec.encode(A, query))
                        .message())
                .isEqualTo(query);
    }

    @Test
    void a_summary_keeps_the_age_of_a_vouch() throws IOException {
        PeerRequest aged = summary(new Progress(B, 5, 6, Silence.HELD, Duration.ofMinutes(5)));

        assertThat(PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, PeerCodec.encodeFor(8, A, aged))
                        .message())
                .isEqualTo(aged);
    }

    @Test
    void a_part_keeps_the_hold_of_a_stay() throws IOException {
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

        var read = (PeerAnswer.Part) PeerCodec.decodeAnswer(PeerRequest.Kind.PULL, PeerCodec.encodeFor(8, A, 3, part))
                .message();
        assertThat(read.report().stays().get(0).hold()).isEqualTo(hold);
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

        byte[] asked = ofRelease99(out -> request.write(out.number(kind.number).node(A)));
        byte[] answered = ofRelease99(
                out -> answer.write(out.number(10L + kind.number).node(A).number(3)));

        assertThat(PeerCodec.decodeRequest(kind, asked)).isEqualTo(new FromPeer<>(A, 99, 0, request));
        assertThat(PeerCodec.decodeAnswer(kind, answered)).isEqualTo(new FromPeer<>(A, 99, 3, answer));
    }

    @Test
    void unknown_items_and_unknown_fields_of_rows_shift_no_later_node() throws IOException {
        MessageWriter.Fields unknown = out -> out.since(99, OtherReleasesTest::unknownFields);
        MessageWriter.Writing<Integer> row = (silence, out) ->
                unknown.write(out.node(B).number(5).number(6).number(silence).number(0));
        byte[] batch = ofRelease99(out -> out.number(1).node(A).list(List.of(42, 1), (form, item) -> {
            item.open(form);
            if (form == 1) {
                item.rows(List.of(1, 42), row).retired(new TreeMap<>()).list(List.of(), row);
            }
            unknown.write(item);
            item.end();
        }));

        assertThat(PeerCodec.decodeRequest(PeerRequest.Kind.BATCH, batch).message())
                .isEqualTo(summary(HELD, new Progress(B, 5, 6)));
    }

    @Test
    void an_added_field_may_name_a_node_that_later_fields_name_again() throws IOException {
        byte[] bytes = ofRelease99(
                out -> out.since(99, added -> added.node(B)).node(A).node(B).node(A));
        try (MessageReader in = new MessageReader(bytes)) {
            in.open("message");
            in.number("version");
            in.readRelease();
            assertThat(List.of(in.added(added -> added.node(""), A), in.node(""), in.node(""), in.node("")))
                    .containsExactly(B, A, B, A);
        }
    }
}
