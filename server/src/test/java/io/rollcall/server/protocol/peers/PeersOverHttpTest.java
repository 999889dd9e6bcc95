package io.rollcall.server.protocol.peers;

import static io.rollcall.server.protocol.peers.Sender.assertFailed;
import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.process.Wiretap;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender and a receiver over real HTTP. Some tests put a proxy between them that records or modifies the bytes. */
class PeersOverHttpTest {
    private static final ClusterSecret SECRET = ClusterSecret.of(Sender.SECRET);
    private static final List<String> asked = new CopyOnWriteArrayList<>();

    @AutoClose
    private static final Receiver shared = new Receiver(PeersOverHttpTest::echo);

    @AutoClose
    private final Sender sender = new Sender();

    /** A link to the receiver that a test can observe and modify. */
    @AutoClose
    private final Wiretap wire = new Wiretap(shared.port());

    private Receiver receiver = shared;

    /** Starts a receiver for a test that needs other settings. */
    private void start(@Nullable ClusterSecret secret, Map<String, String> settings) {
        receiver = new Receiver(secret, settings, PeersOverHttpTest::echo);
        wire.leadTo(receiver.port());
    }

    private static byte[] echo(PeerRequest.Kind kind, byte[] message) throws MalformedMessageException {
        String text = new String(message, StandardCharsets.UTF_8);
        asked.add(kind.path() + " " + text);
        if (text.equals("garbage")) {
            throw new MalformedMessageException("this is\nno batch");
        }
        if (text.equals("fault")) {
            throw new IllegalStateException("planted");
        }
        return utf8(kind.path() + " says " + text);
    }

    @AfterEach
    void stop() {
        asked.clear();
        if (receiver != shared) {
            receiver.close();
        }
    }

    /** Sends a request to the receiver, byte for byte. */
    private HttpAnswer ask(String request) throws IOException {
        return HttpConnection.exchange(receiver.port(), utf8(request));
    }

    /** Returns bytes that cannot be compressed. */
    private static byte[] noise(int length) {
        byte[] noise = new byte[length];
        new Random(7).nextBytes(noise);
        return noise;
    }

    private static void assertAnswered(PeerReply reply, String text) {
        assertThat(reply).isInstanceOf(PeerReply.Answered.class);
        assertThat(new String(((PeerReply.Answered) reply).answer(), StandardCharsets.UTF_8))
                .isEqualTo(text);
    }

    @ParameterizedTest
    @EnumSource(PeerRequest.Kind.class)
    void a_message_is_answered(PeerRequest.Kind kind) {
        PeerAddress peer = Sender.at(receiver.port());

        assertAnswered(sender.send(peer, kind, "hi"), kind.path() + " says hi");
        assertAnswered(sender.send(new PeerAddress(peer.address() + "/"), kind, ""), kind.path() + " says ");
    }

    @Test
    void many_messages_at_once_share_one_hello() {
        start(SECRET, Map.of());
        List<CompletableFuture<PeerReply>> replies = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            replies.add(sender.begin(Sender.at(receiver.port()), PeerRequest.Kind.BATCH, utf8("m" + i)));
        }

        for (int i = 0; i < 100; i++) {
            assertAnswered(Sender.await(replies.get(i)), "batch says m" + i);
        }
        assertThat(sender.told).hasValue(100);
        assertThat(receiver.gate)
                .isNotNull()
                .satisfies(gate -> assertThat(gate.counters()).containsEntry("peer-sessions-opened", 1L));
    }

    @Test
    void one_small_message_each_way_a_second_stays_far_below_the_budget() {
        PeerAddress peer = Sender.at(wire.port());
        sender.send(peer, PeerRequest.Kind.BATCH, "hello first");
        wire.heardThere();
        wire.heardBack();

        sender.send(peer, PeerRequest.Kind.BATCH, "x".repeat(100));

        String there = wire.heardThere();
        String back = wire.heardBack();
        assertThat(there).startsWith("POST /replication/v1/batch HTTP/1.1\r\n");
        assertThat(there).contains("X-Replication: true\r\n", "x-netflix-discovery-replication: true\r\n");
        assertThat(there).contains("X-Rollcall-Node: " + Sender.SELF + "\r\n");
        assertThat(2 * (there.length() + back.length()))
                .as("bytes a second of a pair of nodes")
                .isLessThan(2_000);
    }

    @Test
    void long_messages_and_answers_are_compressed() {
        String text = "statement of an instance; ".repeat(10_000);
        PeerAddress peer = Sender.at(wire.port());

        assertAnswered(sender.send(peer, PeerRequest.Kind.BATCH, text), "batch says " + text);

        String there = wire.heardThere();
        String back = wire.heardBack();
        assertThat(there).contains("Content-Encoding: gzip");
        assertThat(back).contains("Content-Encoding: gzip");
        assertThat(there.length() + back.length()).isLessThan(20_000);
    }

    @Test
    void incompressible_messages_are_sent_uncompressed() {
        byte[] noise = noise(5_000);

        Sender.await(sender.begin(Sender.at(wire.port()), PeerRequest.Kind.BATCH, noise));

        assertThat(wire.heardThere()).doesNotContain("Content-Encoding");
    }

    @Test
    void a_restarted_peer_gets_a_new_session_without_a_failed_request() {
        // The sender keeps no connection, because a request could still use one that the restart has closed.
        wire.changeBack(text -> text.replaceFirst("^(HTTP/1.1 .*\r\n)", "$1Connection: close\r\n"));
        assertAnswered(sender.send(wire.port(), "one"), "batch says one");
        start(SECRET, Map.of());

        assertAnswered(sender.send(wire.port(), "two"), "batch says two");
        assertThat(receiver.refused(PeerRefusal.SESSION)).isEqualTo(1);
    }

    @Test
    void the_message_distinguishes_a_wrong_secret_from_a_peer_that_is_down() {
        start(ClusterSecret.of("another secret of the same length, or so"), Map.of());

        assertFailed(sender.send(receiver.port(), "hi"), "does not accept our secret", "--cluster-secret-file");

        assertThat(receiver.refused(PeerRefusal.SECRET)).isEqualTo(1);
        assertThat(asked).isEmpty();
        assertFailed(sender.send(Ports.refusing(), "hi"), "cannot connect");
    }

    @Test
    void the_secret_can_be_changed_node_by_node_without_an_interruption() {
        String fresh = "fedcba9876543210fedcba9876543210";
        String old = Sender.SECRET;
        List<ClusterSecret> steps = List.of(
                ClusterSecret.of(old),
                ClusterSecret.of(old, fresh),
                ClusterSecret.of(fresh, old),
                ClusterSecret.of(fresh));
        for (int to = 0; to < steps.size(); to++) {
            try (Receiver other = new Receiver(steps.get(to), Map.of(), PeersOverHttpTest::echo)) {
                // Two nodes are at most one step apart.
                for (ClusterSecret from : steps.subList(Math.max(to - 1, 0), Math.min(to + 2, steps.size()))) {
                    try (Sender one = new Sender(from)) {
                        assertAnswered(one.send(other.port(), "hi"), "batch says hi");
                    }
                }
            }
        }
    }

    @Test
    void a_node_without_a_cluster_refuses_peers() {
        start(null, Map.of());

        assertFailed(sender.send(receiver.port(), "hi"), "takes part in no cluster (403)");
    }

    @Test
    void errors_of_the_receiver_are_reported_in_signed_answers() {
        assertFailed(
                sender.send(receiver.port(), "garbage"), "cannot read the request (400)", "It says: this is?no batch");
        assertFailed(sender.send(receiver.port(), "fault"), "it failed (500)", "its log has the details");
        assertAnswered(sender.send(receiver.port(), "and on"), "batch says and on");
    }

    @Test
    void a_message_above_the_receivers_limit_is_refused_and_no_setting_lowers_that_limit() {
        start(SECRET, Map.of("limits.batch-kib", "16"));
        int limit = 8 << 20;

        assertFailed(
                sender.send(receiver.port(), "x".repeat(limit + 1)),
                "too large for it (413)",
                "more than " + limit + " bytes");
        assertThat(asked).isEmpty();
        assertAnswered(sender.send(receiver.port(), "x".repeat(20_000)), "batch says " + "x".repeat(20_000));
    }

    @Test
    void an_uncompressed_message_above_the_receivers_limit_is_refused() {
        assertAnswered(sender.send(wire.port(), "hi"), "batch says hi");
        // Only announced: the JDK's client loses the answer if the receiver closes the connection during the body.
        wire.changeThere(text -> text.replace("Content-Length: 0", "Content-Length: " + ((8 << 20) + 1)));

        assertFailed(sender.send(wire.port(), ""), "too large for it (413)");
        assertThat(asked).containsExactly("batch hi");
    }

    @Test
    void an_answer_above_the_senders_limit_is_refused_compressed_or_not() {
        byte[] noise = noise(Sender.MOST_ANSWER_BYTES + 1);
        receiver = new Receiver((kind, message) -> kind == PeerRequest.Kind.PULL ? noise : new byte[noise.length]);
        PeerAddress peer = Sender.at(receiver.port());

        assertFailed(sender.send(peer, PeerRequest.Kind.PULL, ""), "more than " + Sender.MOST_ANSWER_BYTES + " bytes");
        assertFailed(sender.send(peer, PeerRequest.Kind.BATCH, ""), "more than " + Sender.MOST_ANSWER_BYTES + " bytes");
    }

    @Test
    void a_replayed_request_is_refused_and_has_no_effect() throws Exception {
        assertAnswered(sender.send(wire.port(), "once"), "batch says once");
        String heard = wire.heardThere();
        String request = heard.substring(heard.indexOf("POST /replication/v1/batch"));
        long before = receiver.refused(PeerRefusal.NUMBER);

        String again = ask(request).toString();

        assertThat(again).startsWith("HTTP/1.1 401").contains("Rollcall-Peer error=\"number\"");
        assertThat(asked).containsExactly("batch once");
        assertThat(receiver.refused(PeerRefusal.NUMBER)).isEqualTo(before + 1);

        String hello = heard.substring(0, heard.indexOf("POST /replication/v1/batch"));
        assertThat(ask(hello).toString()).startsWith("HTTP/1.1 401").doesNotContain("Authentication-Info");
    }

    @Test
    void a_modified_request_is_refused_and_has_no_effect() {
        long before = receiver.refused(PeerRefusal.SIGNATURE);
        wire.changeThere(text -> text.replace("pay a", "pay b"));

        assertFailed(sender.send(wire.port(), "pay a"), "does something between change requests");

        assertThat(asked).isEmpty();
        assertThat(receiver.refused(PeerRefusal.SIGNATURE)).isEqualTo(before + 1);
    }

    @Test
    void a_request_moved_to_another_path_is_refused_and_has_no_effect() {
        wire.changeThere(text -> text.replace("/replication/v1/batch", "/replication/v1/repair"));

        assertFailed(sender.send(wire.port(), "hi"), "(401)");

        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch says yes", "HTTP/1.1 200"})
    void a_modified_answer_is_refused(String part) {
        wire.changeBack(text -> text.replace(part, part.replace("yes", "no!").replace("200", "203")));

        assertThat(sender.send(wire.port(), "yes")).isInstanceOf(PeerReply.Failed.class);
    }

    @Test
    void the_answer_to_another_request_is_refused() {
        assertAnswered(sender.send(wire.port(), "same"), "batch says same");
        String first = wire.heardBack();
        String answer = first.substring(first.lastIndexOf("HTTP/1.1 200"));
        wire.changeBack(text -> answer);

        assertFailed(sender.send(wire.port(), "same"), "not signed by the peer");
    }

    @Test
    void a_replayed_answer_to_a_hello_opens_no_session() {
        assertAnswered(sender.send(wire.port(), "hi"), "batch says hi");
        String first = wire.heardBack();
        String welcome = first.substring(0, first.indexOf("HTTP/1.1 200"));
        try (Sender later = new Sender()) {
            wire.changeBack(text -> welcome);

            assertFailed(later.send(wire.port(), "hi"), "does not know the cluster's secret");
        }
    }

    @Test
    void the_secret_and_the_session_key_are_never_transmitted() {
        sender.send(wire.port(), "hi");

        String all = wire.heardThere() + wire.heardBack();
        assertThat(all).doesNotContain(Sender.SECRET);
        Matcher codes = Pattern.compile("[A-Za-z0-9_-]{43}").matcher(all);
        assertThat(codes.results())
                .as("four codes, none of them twice")
                .hasSize(4)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST /replication/v1/batch HTTP/1.1\r\nHost: b\r\nX-Replication: true\r\n"
                        + "x-netflix-discovery-replication: true\r\nContent-Length: 2\r\n\r\nhi",
                "POST /replication/v1/batch HTTP/1.1\r\nHost: b\r\nContent-Length: 0\r\n\r\n",
                "POST /replication/v1/hello HTTP/1.1\r\nHost: b\r\nContent-Length: 0\r\n\r\n",
                "GET /replication/v1/batch HTTP/1.1\r\nHost: b\r\n\r\n",
                "GET /replication/v1/batch?format=json HTTP/1.1\r\nHost: b\r\nX-Replication: true\r\n\r\n",
                "GET /replication HTTP/1.1\r\nHost: b\r\n\r\n",
                "PUT /replication/v1/nothing HTTP/1.1\r\nHost: b\r\nContent-Length: 2\r\n\r\nhi",
                "OPTIONS /replication/v1/batch HTTP/1.1\r\nHost: b\r\n\r\n"
            })
    void requests_without_valid_credentials_are_refused_and_counted(String request) throws Exception {
        long before = receiver.refused(PeerRefusal.NO_CREDENTIALS);

        String answer = ask(request).toString();

        assertThat(answer).startsWith("HTTP/1.1 401").contains("no credentials of a peer came with it");
        assertThat(asked).isEmpty();
        assertThat(receiver.refused(PeerRefusal.NO_CREDENTIALS)).isEqualTo(before + 1);
    }

    @Test
    void an_unauthenticated_request_is_refused_before_its_body_arrives() throws Exception {
        String head = "POST /replication/v1/batch HTTP/1.1\r\nHost: b\r\nContent-Length: 8000000\r\n\r\n";

        ask(head).expect(401);
    }

    @Test
    void a_hello_with_a_body_is_refused() throws Exception {
        for (String body :
                List.of("Content-Length: 2\r\n\r\nhi", "Transfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n")) {
            ask("POST /replication/v1/hello HTTP/1.1\r\nHost: b\r\n" + body).expect(413);
        }
    }

    @Tag("system")
    @Test
    void a_late_or_incomplete_body_has_no_effect() throws Exception {
        start(SECRET, Map.of("limits.body-time", "100ms"));
        // The other messages are empty, so that the limit cannot end them.
        assertAnswered(sender.send(wire.port(), ""), "batch says ");
        // Reuses the sender's valid number in a request whose body is shorter than its declared length.
        wire.changeThere(text -> text.replaceFirst("Content-Length: 6", "Content-Length: 9"));
        assertThat(sender.send(wire.port(), "second")).isInstanceOf(PeerReply.Failed.class);

        assertThat(asked).containsExactly("batch ");
        assertAnswered(sender.send(wire.port(), ""), "batch says ");
    }

    @Test
    void an_invalid_address_is_reported_as_a_failure_and_not_thrown() {
        for (String address :
                List.of("", "nowhere", "http://", "http://a b", "ftp://127.0.0.1", "http://127.0.0.1:99999")) {
            assertThat(sender.send(new PeerAddress(address), PeerRequest.Kind.BATCH, "hi"))
                    .as(address)
                    .isInstanceOf(PeerReply.Failed.class);
        }
    }
}
