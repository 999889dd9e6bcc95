package io.rollcall.server.protocol.peers;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.process.Wiretap;
import io.rollcall.server.registry.health.OddServer;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TlsMock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The transport's reaction to authenticated peers that misbehave. Each test checks that a healthy peer is answered in
 * the meantime.
 */
class MisbehavingPeersTest {
    private static final String BATCH = PeerHeaders.BASE + "batch";

    /** The peer answers without a stub once this is complete. */
    private static volatile CompletableFuture<byte[]> usualAnswer = new CompletableFuture<>();

    private static final SigningPeer peer =
            new SigningPeer(ClusterSecret.of(Sender.SECRET), (kind, message) -> usualAnswer.join());

    @AutoClose("stop")
    private static final WireMockServer server =
            new WireMockServer(TlsMock.options().extensions(peer));

    @AutoClose
    private static final Receiver healthy = new Receiver((kind, message) -> utf8("healthy"));

    @AutoClose
    private final Sender sender = new Sender();

    @BeforeAll
    static void start() {
        server.start();
    }

    @BeforeEach
    void reset() {
        server.resetAll();
        peer.messages.clear();
        usualAnswer = CompletableFuture.completedFuture(utf8("yes"));
    }

    private void answers(ResponseDefinitionBuilder answer) {
        server.stubFor(post(urlEqualTo(BATCH)).willReturn(answer));
    }

    /** Sends to the peer under test, and meanwhile to a healthy one. */
    private PeerReply send() {
        CompletableFuture<PeerReply> outcome = begin(server.port());
        for (int i = 0; i < 5; i++) {
            assertThat(sender.send(healthy.port(), "hi")).isInstanceOf(PeerReply.Answered.class);
        }
        return Sender.await(outcome);
    }

    private CompletableFuture<PeerReply> begin(int port) {
        return sender.begin(Sender.at(port), PeerRequest.Kind.BATCH, utf8("hi"));
    }

    /** Sends a request, and lets all but a millisecond of its time pass once it has reached the peer. */
    private CompletableFuture<PeerReply> almostTimeOut(int port) {
        CompletableFuture<PeerReply> reply = begin(port);
        Eventually.until(() -> !peer.messages.isEmpty());
        assertThat(sender.send(healthy.port(), "hi")).isInstanceOf(PeerReply.Answered.class);
        sender.time.pass(Duration.ofMillis(1_999));
        assertThat(reply).isNotDone();
        return reply;
    }

    private void assertFailed(String... words) {
        Sender.assertFailed(send(), words);
    }

    @Test
    void a_healthy_peer_is_answered() {
        assertThat(send()).isInstanceOf(PeerReply.Answered.class);
        assertThat(peer.messages).hasSize(1);
    }

    @Test
    void the_message_for_500_refers_to_the_log_of_the_peer() {
        answers(aResponse().withStatus(500).withBody("planted"));

        assertFailed("it failed (500)", "its log says why", "planted");
    }

    @ParameterizedTest
    @CsvSource({
        "503, 7, 7",
        "503, 0, 0",
        "503, 99999, 30",
        "503, 999999999999, 0",
        "503, -1, 0",
        "503, 'Sun, 06 Nov 1994 08:49:37 GMT', 0",
        "429, 3, 3"
    })
    void a_503_is_repeated_after_retry_after_up_to_a_limit(int status, String says, int seconds) {
        answers(aResponse().withStatus(status).withHeader("Retry-After", says));

        PeerReply reply = send();

        assertThat(reply).isInstanceOf(PeerReply.Busy.class);
        assertThat(((PeerReply.Busy) reply).retryAfter()).isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void a_503_may_lack_retry_after() {
        answers(aResponse().withStatus(503));

        assertThat(send()).isEqualTo(new PeerReply.Busy(Duration.ZERO, "it runs, but is unavailable (503)"));
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308})
    void redirections_are_not_followed(int status) {
        server.stubFor(post(urlEqualTo("/elsewhere")).willReturn(aResponse().withBody("yes")));
        answers(aResponse().withStatus(status).withHeader("Location", server.baseUrl() + "/elsewhere"));

        assertFailed("redirected (" + status + ")", "is the address that of a node");

        assertThat(server.findAll(postRequestedFor(urlEqualTo("/elsewhere")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {201, 204, 206, 400, 403, 404, 408, 409, 413, 418, 502, 504})
    void every_other_status_is_a_failure(int status) {
        answers(aResponse().withStatus(status));

        assertFailed(String.valueOf(status));
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNFINISHED"})
    void a_missing_or_unfinished_answer_times_out_and_delays_no_other_peer(Misbehaviour misbehaviour) {
        answers(misbehaviour.answer());
        try (Wiretap link = Misbehaviour.link(server.port())) {
            CompletableFuture<PeerReply> reply = almostTimeOut(link.port());

            sender.time.pass(Duration.ofMillis(1));

            Sender.assertFailed(Sender.await(reply), "no complete response within 2000 ms");
        }
    }

    @Test
    void a_slow_answer_times_out_even_without_a_long_pause() {
        usualAnswer = new CompletableFuture<>();
        try (Wiretap link = new Wiretap(server.port())) {
            CompletableFuture<PeerReply> reply = almostTimeOut(link.port());
            link.heardBack();
            link.changeBack(text -> "HTTP/1.1 200 OK\r\nContent-Length: 5000\r\n\r\nx");
            usualAnswer.complete(utf8("yes"));
            Eventually.until("the response begins", () -> !link.heardBack().isEmpty());

            sender.time.pass(Duration.ofMillis(1));

            Sender.assertFailed(Sender.await(reply), "no complete response within 2000 ms");
        }
    }

    @Test
    void a_slow_answer_within_the_timeout_is_accepted() {
        usualAnswer = new CompletableFuture<>();
        CompletableFuture<PeerReply> reply = almostTimeOut(server.port());

        usualAnswer.complete(utf8("yes"));

        assertThat(Sender.await(reply)).isInstanceOf(PeerReply.Answered.class);
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void a_broken_connection_is_a_failure(Fault fault) {
        answers(aResponse().withFault(fault));

        assertFailed("no response");
    }

    @Test
    void an_answer_above_the_size_limit_is_not_read() {
        byte[] body = new byte[Sender.MOST_ANSWER_BYTES + 1];
        answers(aResponse().withHeader("Content-Length", "" + body.length).withBody(body));
        assertFailed("more than " + Sender.MOST_ANSWER_BYTES + " bytes");

        // Without that header, WireMock sends chunks.
        answers(aResponse().withBody(body));
        assertFailed("more than " + Sender.MOST_ANSWER_BYTES + " bytes");
    }

    @Test
    void an_unsigned_answer_is_refused() {
        answers(aResponse().withBody("no").withTransformerParameter(SigningPeer.UNSIGNED, true));

        assertFailed("not signed by the peer");
    }

    @Test
    void a_body_that_is_not_gzip_as_declared_is_refused() {
        answers(aResponse().withHeader("Content-Encoding", "gzip").withBody("no gzip at all"));

        // The signature covers an uncompressed body, so the signature check fails first.
        assertFailed("not signed by the peer");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\ntoo short",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nto",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n",
                "HTTP/1.1 2",
                "220 mail.example ESMTP\r\n",
                "",
            })
    void a_truncated_answer_is_a_failure(String answer) throws Exception {
        try (OddServer brief = new OddServer((in, out) -> {
            // The request arrives in one piece. Unread bytes would turn the close into a reset.
            if (in.read(new byte[65_536]) > 0) {
                out.write(utf8(answer));
            }
            out.close();
        })) {
            PeerReply reply = sender.send(brief.port(), "hi");

            assertThat(reply).isInstanceOf(PeerReply.Failed.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 204, 302, 404, 500})
    void a_peer_that_fails_the_hello_receives_no_message(int status) {
        server.stubFor(post(urlEqualTo(PeerHeaders.HELLO))
                .withName("foreign")
                .willReturn(aResponse().withStatus(status).withHeader("Authentication-Info", "a.b.c")));

        assertThat(send()).isInstanceOf(PeerReply.Failed.class);
        assertThat(peer.messages).isEmpty();
    }

    @Test
    void a_peer_that_always_forgets_its_session_gets_only_two_attempts() {
        answers(aResponse()
                .withStatus(401)
                .withHeader(PeerHeaders.CHALLENGE, PeerHeaders.challenge(PeerRefusal.SESSION)));

        assertFailed("forgets its sessions at once (401)");

        assertThat(peer.messages).as("twice in all").hasSize(2);
    }

    @Test
    void each_callback_runs_exactly_once() {
        answers(aResponse().withFault(Fault.RANDOM_DATA_THEN_CLOSE));
        List<CompletableFuture<PeerReply>> replies = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            replies.add(begin(server.port()));
        }
        replies.forEach(Sender::await);

        // Each timeout is due now.
        sender.time.pass(Duration.ofMinutes(1));
        assertThat(sender.told).hasValue(20);
    }
}
