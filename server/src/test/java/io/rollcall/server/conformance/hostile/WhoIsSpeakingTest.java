package io.rollcall.server.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.RawRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the replication header is accepted only from a known Eureka server, whatever other headers say. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WhoIsSpeakingTest {
    private static final String EUREKA = "x-netflix-discovery-replication";
    /** A renewal with an older timestamp. It is accepted from a client and answered 409 to a peer. */
    private static final String OLDER = BadRequest.KEPT + "?lastDirtyTimestamp=5";

    @AutoClose
    private final LocalNode trusting = new LocalNode().trustingEurekaServers();

    @AutoClose
    private final LocalNode open = new LocalNode();

    private static String all(LocalNode node) {
        return node.getJson("/eureka/apps").text();
    }

    /** Returns how many requests of Eureka servers the node has refused. */
    private static long refused(LocalNode node) {
        return node.node.registry().eurekaPeers().totals().refused();
    }

    @BeforeAll
    void start() {
        for (LocalNode node : List.of(trusting, open)) {
            BadRequest.register("kept-1").sendTo(node).expect(204);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {EUREKA, "X-Netflix-Discovery-Replication", "X-Replication"})
    void a_known_server_is_accepted_whatever_address_its_headers_state(String header) {
        for (RawRequest request : disguised(RawRequest.of("PUT", OLDER).header(header, "true"))) {
            request.sendTo(trusting).expect(409);
        }
        assertThat(RawRequest.json("POST", BadRequest.BATCH, "{\"replicationList\":[]}")
                        .sendTo(trusting)
                        .text())
                .isEqualTo("{\"responseList\":[]}");
        assertThat(refused(trusting)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUE", "True", "1", "yes", "false", "", "true, true", "true;q=1", "\"true\""})
    void any_header_value_except_true_marks_a_client(String value) {
        for (LocalNode node : List.of(trusting, open)) {
            long refused = refused(node);
            for (String header : List.of(EUREKA, "X-Replication")) {
                RawRequest.of("PUT", OLDER).header(header, value).sendTo(node).expect(200);
            }
            assertThat(refused(node)).isEqualTo(refused);
        }
    }

    static List<RawRequest> writes() {
        String marked = EUREKA + ": true\r\n";
        return List.of(
                RawRequest.of("PUT", BadRequest.KEPT).raw(marked),
                RawRequest.of("PUT", BadRequest.KEPT).raw("X-Replication: true\r\n"),
                RawRequest.of("DELETE", BadRequest.KEPT).raw(marked),
                RawRequest.of("PUT", BadRequest.KEPT + "/status?value=DOWN").raw(marked),
                RawRequest.of("DELETE", BadRequest.KEPT + "/status").raw(marked),
                RawRequest.of("PUT", BadRequest.KEPT + "/metadata?a=b").raw(marked),
                BadRequest.register("new").raw(marked),
                RawRequest.json("POST", BadRequest.BATCH, BadRequest.batchOf(BadRequest.item("Cancel", ""))),
                // An untrusted sender gets no details about errors in its request.
                RawRequest.json("POST", BadRequest.BATCH, "{"));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void replicated_requests_of_a_stranger_are_rejected_and_counted_on_loopback_too(RawRequest write) {
        String before = all(open);
        long refused = refused(open);
        List<RawRequest> requests = disguised(write);

        for (RawRequest request : requests) {
            request.sendTo(open).expectProblem(403, "eureka-peers");
        }

        assertThat(refused(open)).isEqualTo(refused + requests.size());
        assertThat(all(open)).isEqualTo(before);
    }

    /** Returns the request alone and with headers by which proxies state the original sender. */
    private static List<RawRequest> disguised(RawRequest request) {
        return List.of(
                request,
                request.header("X-Forwarded-For", "127.0.0.1").header("X-Real-IP", "127.0.0.1"),
                request.header("X-Forwarded-For", "192.0.2.1, 127.0.0.1").header("X-Forwarded-Host", "localhost"),
                request.header("Forwarded", "for=127.0.0.1;host=localhost;by=127.0.0.1"),
                request.header("DiscoveryIdentity-Name", "DefaultServer").header("DiscoveryIdentity-Id", "127.0.0.1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost:1", "[::1]", "rollcall.example"})
    void the_requested_host_does_not_identify_the_sender(String host) {
        RawRequest renewal = RawRequest.line("PUT " + OLDER + " HTTP/1.1")
                .header("Host", host)
                .header(EUREKA, "true");
        renewal.sendTo(trusting).expect(409);
        renewal.sendTo(open).expect(403);

        RawRequest absolute = RawRequest.of("PUT", "http://" + host + OLDER).header(EUREKA, "true");
        absolute.sendTo(trusting).expect(409);
        absolute.sendTo(open).expect(403);
    }
}
