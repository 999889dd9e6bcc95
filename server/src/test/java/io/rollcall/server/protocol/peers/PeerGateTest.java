package io.rollcall.server.protocol.peers;

import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Authentication of peers, and protection against replayed and modified messages. */
class PeerGateTest {
    private static final String SECRET = "the secret of the cluster, 32 or more";
    private static final String OTHER = "another secret that is longer than that";
    private static final NodeId B = new NodeId("b", 17);
    private static final String BATCH = PeerHeaders.BASE + "batch";
    private static final byte[] BODY = utf8("what b says");

    private final AtomicLong nanos = new AtomicLong();
    private final Random random = new Random(1);
    private final PeerGate gate = new PeerGate(ClusterSecret.of(SECRET), random, nanos::get);

    /** The client side of a session. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Session(String id, String challenge, byte[] key) {}

    private static PeerGate.Head head(String path, String authorization) {
        return head(path, authorization, B.toString());
    }

    private static PeerGate.Head head(String path, @Nullable String authorization, String node) {
        return new PeerGate.Head("POST", path, null, authorization, node, null);
    }

    private static PeerGate.Head helloUnder(String secret, String nonce) {
        return head(
                PeerHeaders.HELLO,
                PeerHeaders.credentials(nonce, PeerProof.text(PeerProof.hello(utf8(secret), B, nonce))));
    }

    private String[] welcomed(String secret, String nonce) {
        PeerGate.Decision decision = gate.hello(helloUnder(secret, nonce));
        assertThat(decision).isInstanceOf(PeerGate.Welcome.class);
        return ((PeerGate.Welcome) decision).credentials().split("\\.", -1);
    }

    private Session open(String nonce) {
        String[] welcome = welcomed(SECRET, nonce);
        return new Session(
                welcome[0], welcome[1], PeerProof.sessionKey(utf8(SECRET), B, nonce, welcome[0], welcome[1]));
    }

    private static PeerGate.Head request(Session session, long number, byte[] body) {
        byte[] code = PeerProof.request(session.key, session.challenge, number, BATCH, B, "", body);
        return head(BATCH, PeerHeaders.credentials(session.id, Long.toString(number), PeerProof.text(code)));
    }

    private void assertRefused(PeerRefusal why, PeerGate.@Nullable Decision decision) {
        assertThat(decision).isEqualTo(new PeerGate.Refused(why));
        assertThat(gate.refused(why)).isPositive();
        assertThat(gate.counters()).containsEntry("peer-refused-" + why.code(), gate.refused(why));
    }

    @Test
    void a_peer_with_a_session_is_accepted() {
        Session session = open("n1");

        for (long number = 1; number <= 3; number++) {
            PeerGate.Decision decision = gate.authenticate(request(session, number, BODY), BODY);
            assertThat(decision).isInstanceOf(PeerGate.Passed.class);
            assertThat(((PeerGate.Passed) decision).peer()).isEqualTo(B);
        }
        assertThat(gate.counters()).containsEntry("peer-sessions-opened", 1L);
    }

    @Test
    void only_a_node_with_the_secret_can_answer_a_hello() {
        String[] welcome = welcomed(SECRET, "n1");

        assertThat(PeerProof.matches(welcome[2], PeerProof.welcome(utf8(SECRET), B, "n1", welcome[0], welcome[1])))
                .isTrue();
        assertThat(PeerProof.matches(welcome[2], PeerProof.welcome(utf8(OTHER), B, "n1", welcome[0], welcome[1])))
                .isFalse();
        assertThat(PeerProof.matches(welcome[2], PeerProof.welcome(utf8(SECRET), B, "n2", welcome[0], welcome[1])))
                .as("the welcome to another hello")
                .isFalse();
    }

    @Test
    void a_hello_signed_with_another_secret_is_refused() {
        assertRefused(PeerRefusal.SECRET, gate.hello(helloUnder(OTHER, "n1")));
    }

    @Test
    void a_hello_signed_with_any_secret_of_the_file_is_answered_with_the_same_secret() {
        PeerGate both = new PeerGate(ClusterSecret.of(OTHER, SECRET), random, nanos::get);

        for (String secret : List.of(SECRET, OTHER)) {
            PeerGate.Decision decision = both.hello(helloUnder(secret, "for" + secret.length()));
            String[] welcome = ((PeerGate.Welcome) decision).credentials().split("\\.", -1);
            assertThat(PeerProof.matches(
                            welcome[2],
                            PeerProof.welcome(utf8(secret), B, "for" + secret.length(), welcome[0], welcome[1])))
                    .isTrue();
        }
    }

    @Test
    void a_hello_in_the_name_of_another_node_is_refused() {
        PeerGate.Head hello = helloUnder(SECRET, "n1");

        for (String node : List.of("c@17", "b@18")) {
            assertRefused(PeerRefusal.SECRET, gate.hello(head(hello.path(), hello.authorization(), node)));
        }
    }

    @Test
    void a_replayed_hello_is_refused() {
        welcomed(SECRET, "n1");

        assertRefused(PeerRefusal.NUMBER, gate.hello(helloUnder(SECRET, "n1")));
    }

    @Test
    void the_rate_of_hellos_is_limited_and_unsigned_ones_do_not_count() {
        for (int i = 0; i < 1_000; i++) {
            assertRefused(PeerRefusal.SECRET, gate.hello(helloUnder(OTHER, "stranger" + i)));
        }
        int welcomed = 0;
        while (gate.hello(helloUnder(SECRET, "n" + welcomed)) instanceof PeerGate.Welcome) {
            welcomed++;
        }
        assertThat(welcomed).isBetween(20, 100);
        assertThat(gate.refused(PeerRefusal.TOO_MANY_HELLOS)).isEqualTo(1);

        nanos.addAndGet(1_000_000_000L);

        assertThat(gate.hello(helloUnder(SECRET, "later"))).isInstanceOf(PeerGate.Welcome.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Basic YTpi",
                "Bearer x",
                "Rollcall-Peer",
                "Rollcall-Peer a",
                "Rollcall-Peer a.b",
                "Rollcall-Peer a.b.c.d",
                "rollcall-peer a.1.c"
            })
    void a_request_without_credentials_is_refused_before_its_body_is_read(String authorization) {
        assertRefused(PeerRefusal.NO_CREDENTIALS, gate.checkHead(head(BATCH, authorization)));
        assertRefused(PeerRefusal.NO_CREDENTIALS, gate.authenticate(head(BATCH, authorization), BODY));
    }

    @Test
    void an_unknown_session_is_refused_before_the_body_is_read() {
        Session unknown = new Session("nowhere", "c", utf8("k"));

        assertRefused(PeerRefusal.SESSION, gate.checkHead(request(unknown, 1, BODY)));
        assertRefused(PeerRefusal.SESSION, gate.authenticate(request(unknown, 1, BODY), BODY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "01", "x", "", "1e3", "99999999999999999999", "１"})
    void an_invalid_request_number_is_refused(String number) {
        Session session = open("n1");

        PeerGate.Head head = head(BATCH, PeerHeaders.credentials(session.id, number, "code"));

        assertRefused(PeerRefusal.NUMBER, gate.checkHead(head));
        assertRefused(PeerRefusal.NUMBER, gate.authenticate(head, BODY));
    }

    @Test
    void a_replayed_request_is_refused() {
        Session session = open("n1");
        PeerGate.Head head = request(session, 1, BODY);
        assertThat(gate.authenticate(head, BODY)).isInstanceOf(PeerGate.Passed.class);

        assertRefused(PeerRefusal.NUMBER, gate.authenticate(head, BODY));
        assertRefused(PeerRefusal.NUMBER, gate.checkHead(head));
    }

    @Test
    void a_used_number_is_refused_for_another_request() {
        Session session = open("n1");
        assertThat(gate.authenticate(request(session, 1, BODY), BODY)).isInstanceOf(PeerGate.Passed.class);

        byte[] other = utf8("something else");
        assertRefused(PeerRefusal.NUMBER, gate.authenticate(request(session, 1, other), other));
    }

    @Test
    void requests_may_arrive_out_of_order_within_the_window() {
        Session session = open("n1");
        long newest = 2_000;
        assertThat(gate.authenticate(request(session, newest, BODY), BODY)).isInstanceOf(PeerGate.Passed.class);

        long oldest = newest - NumberWindow.WIDTH + 1;
        assertThat(gate.authenticate(request(session, oldest, BODY), BODY)).isInstanceOf(PeerGate.Passed.class);
        assertRefused(PeerRefusal.NUMBER, gate.authenticate(request(session, oldest - 1, BODY), BODY));
    }

    @Test
    void a_change_of_any_part_of_a_request_is_detected() {
        Session session = open("n1");
        PeerGate.Head head = request(session, 1, BODY);
        String authorization = String.valueOf(head.authorization());

        List<PeerGate.Head> changed = new ArrayList<>();
        changed.add(head(PeerHeaders.BASE + "pull", authorization));
        changed.add(head(BATCH, authorization, "c@17"));
        changed.add(head(BATCH, authorization, "b@18"));
        changed.add(new PeerGate.Head("POST", BATCH, null, authorization, B.toString(), "gzip"));
        changed.add(head(BATCH, authorization.replaceFirst("\\.1\\.", ".2.")));
        for (PeerGate.Head one : changed) {
            assertRefused(PeerRefusal.SIGNATURE, gate.authenticate(one, BODY));
        }
        assertRefused(PeerRefusal.SIGNATURE, gate.authenticate(head, utf8("what c says")));
        for (String query : List.of("", "format=json")) {
            PeerGate.Head asked = new PeerGate.Head("POST", BATCH, query, authorization, B.toString(), null);
            assertRefused(PeerRefusal.NO_CREDENTIALS, gate.authenticate(asked, BODY));
        }
        PeerGate.Head put = new PeerGate.Head("PUT", BATCH, null, authorization, B.toString(), null);
        assertRefused(PeerRefusal.NO_CREDENTIALS, gate.authenticate(put, BODY));

        assertThat(gate.authenticate(head, BODY))
                .as("a refused request uses up no number")
                .isInstanceOf(PeerGate.Passed.class);
    }

    @Test
    void a_request_of_one_session_is_refused_in_another() {
        Session first = open("n1");
        Session second = open("n2");
        PeerGate.Head head = request(first, 1, BODY);

        String moved = String.valueOf(head.authorization()).replace(first.id, second.id);

        assertRefused(PeerRefusal.SIGNATURE, gate.authenticate(head(BATCH, moved), BODY));
    }

    @Test
    void a_node_may_take_a_new_incarnation_within_its_session() {
        Session session = open("n1");
        NodeId risen = new NodeId("b", 99);
        byte[] code = PeerProof.request(session.key, session.challenge, 1, BATCH, risen, "", BODY);
        String credentials = PeerHeaders.credentials(session.id, "1", PeerProof.text(code));

        assertThat(gate.authenticate(head(BATCH, credentials, risen.toString()), BODY))
                .isInstanceOf(PeerGate.Passed.class);
    }

    @Test
    void the_signature_of_an_answer_is_valid_only_for_its_request_status_and_body() {
        Session session = open("n1");
        PeerGate.Passed passed = (PeerGate.Passed) gate.authenticate(request(session, 7, BODY), BODY);
        byte[] said = utf8("answer");
        String code = passed.sign(200, "", said);

        assertThat(PeerProof.matches(code, PeerProof.answer(session.key, session.challenge, 7, 200, "", said)))
                .isTrue();
        assertThat(List.of(
                        PeerProof.answer(session.key, session.challenge, 8, 200, "", said),
                        PeerProof.answer(session.key, session.challenge, 7, 500, "", said),
                        PeerProof.answer(session.key, session.challenge, 7, 200, "gzip", said),
                        PeerProof.answer(session.key, session.challenge, 7, 200, "", BODY)))
                .noneMatch(other -> PeerProof.matches(code, other));
        assertThat(PeerProof.matches(code, PeerProof.request(session.key, session.challenge, 7, BATCH, B, "", said)))
                .as("a request is no answer")
                .isFalse();
    }

    @Test
    void an_idle_session_expires_and_an_active_one_stays() {
        Session idle = open("n1");
        Session used = open("n2");
        for (long number = 1; number <= 20; number++) {
            nanos.addAndGet(60_000_000_000L);
            assertThat(gate.authenticate(request(used, number, BODY), BODY)).isInstanceOf(PeerGate.Passed.class);
        }

        assertRefused(PeerRefusal.SESSION, gate.authenticate(request(idle, 1, BODY), BODY));
    }

    @Test
    void beyond_the_limit_the_least_recently_used_session_ends() {
        Session used = open("used");
        Session idle = open("idle");
        for (int i = 1; i <= 300; i++) {
            nanos.addAndGet(200_000_000L);
            open("n" + i);
            assertThat(gate.authenticate(request(used, i, BODY), BODY)).isInstanceOf(PeerGate.Passed.class);
        }

        assertRefused(PeerRefusal.SESSION, gate.authenticate(request(idle, 1, BODY), BODY));
    }
}
