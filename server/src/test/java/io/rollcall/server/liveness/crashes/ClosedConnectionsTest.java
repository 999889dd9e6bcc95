package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.platform.network.PortConnector.Result;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients with real sockets, at a node whose clock and connects are virtual. */
@Tag("system")
class ClosedConnectionsTest {
    private static final Instance SHOP = Workload.instance("SHOP", "127.0.0.1");
    private static final String RENEWAL = "/eureka/apps/" + SHOP.key();

    @AutoClose
    private final LocalNode node = new LocalNode("health.ephemeral=true");

    private static RawRequest registration() {
        return RawRequest.json(
                "POST", "/eureka/apps/SHOP", new String(EurekaJson.registration(SHOP), StandardCharsets.UTF_8));
    }

    /** Lets the first connect succeed, and all later ones fail. */
    private static void cover(LocalNode at) {
        at.ports.set("127.0.0.1", 8_080, Result.ACCEPTED);
        at.pass(Duration.ofSeconds(2));
        at.ports.set("127.0.0.1", 8_080, Result.REFUSED);
    }

    private static ClientConnection connectionAt(LocalNode at) {
        TrackedInstance tracked = Objects.requireNonNull(((ClientRequests) at.registry.requests()).get(SHOP.key()));
        synchronized (tracked) {
            return Objects.requireNonNull(tracked.connection);
        }
    }

    private static void assertCrashed(LocalNode at, int instances) {
        Eventually.until(() -> connectionAt(at).state() == ClientConnection.State.CLOSED_BY_CLIENT);
        at.pass(Duration.ofSeconds(2));
        assertThat(at.node.liveness().crashes().findings().held().values())
                .hasSize(instances)
                .containsOnly(HoldReason.CRASHED);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void a_close_after_a_eureka_request_counts(boolean hasLane, boolean renews) throws Exception {
        try (LocalNode at = LocalNode.of(Map.of("health.ephemeral", "true"), hasLane)) {
            at.register(SHOP);
            try (HttpConnection client = new HttpConnection(at.port())) {
                client.ask(renews ? HttpConnection.put(RENEWAL) : registration().bytes())
                        .expect(renews ? 200 : 204);
                cover(at);
            }
            assertCrashed(at, 1);
        }
    }

    @Test
    void a_connection_with_keepalive_serves_further_requests_and_its_reset_is_no_close() throws Exception {
        node.register(SHOP);
        try (HttpConnection client = new HttpConnection(node.port())) {
            client.ask(HttpConnection.put(RENEWAL)).expect(200);
            cover(node);
            assertThat(connectionAt(node).hasKeepalive()).isTrue();
            client.ask(registration().bytes()).expect(204);
            client.socket().setSoLinger(true, 0);
        }
        Eventually.until(() -> connectionAt(node).state() != ClientConnection.State.OPEN);
        assertThat(connectionAt(node).state()).isEqualTo(ClientConnection.State.BROKEN);
    }

    @Test
    void the_close_after_a_batch_counts_for_all_its_instances() throws Exception {
        node.register(SHOP);
        node.register(Workload.instance("PAY", "127.0.0.1"));
        String batch = "{'renewals':[{'app':'SHOP','id':'127.0.0.1'},{'app':'PAY','id':'127.0.0.1'}]}";
        try (HttpConnection client = new HttpConnection(node.port())) {
            client.ask(RawRequest.json("POST", "/api/v1/renewals", batch.replace('\'', '"'))
                            .bytes())
                    .expect(200);
            cover(node);
        }
        assertCrashed(node, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_close_of_tls_counts_even_after_a_watch_has_taken_the_connection(boolean watches, @TempDir Path folder)
            throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node");
        try (LocalNode at = new LocalNode(
                "health.ephemeral=true",
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate())) {
            try (HttpConnection client = new HttpConnection(at.port(), authority.trusted())) {
                client.ask(registration().bytes()).expect(204);
                if (watches) {
                    client.socket()
                            .getOutputStream()
                            .write(RawRequest.of("GET", "/api/v1/watch")
                                    .header("Accept", "text/event-stream")
                                    .header("Rollcall-Confirms", "true")
                                    .bytes());
                    assertThat(client.socket().getInputStream().readNBytes(12))
                            .asString(StandardCharsets.UTF_8)
                            .endsWith("200");
                }
                cover(at);
            }
            assertCrashed(at, 1);
        }
    }

    @Test
    void a_close_that_the_client_has_asked_for_counts() throws Exception {
        try (HttpConnection client = new HttpConnection(node.port())) {
            client.ask(registration().bytes()).expect(204);
            cover(node);
            client.ask(RawRequest.of("PUT", RENEWAL)
                            .header("Connection", "close")
                            .bytes())
                    .expect(200);
            assertCrashed(node, 1);
        }
    }

    @Test
    void a_close_by_the_node_does_not_count() throws Exception {
        try (HttpConnection client = new HttpConnection(node.port())) {
            client.ask(registration().bytes()).expect(204);
            node.node.close();
            assertThat(client.socket().getInputStream().read()).isNegative();
        }
        assertThat(connectionAt(node).state()).isNotEqualTo(ClientConnection.State.CLOSED_BY_CLIENT);
    }

    @ParameterizedTest
    @CsvSource({"User-Agent,curl/8.5.0", "Rollcall-Manual,true"})
    void a_manual_registration_gets_no_connect_until_it_renews(String header, String value) {
        registration().header(header, value).sendTo(node).expect(204);
        cover(node);
        assertThat(node.ports.connects()).isZero();

        RawRequest.of("PUT", RENEWAL).header(header, value).sendTo(node).expect(200);
        cover(node);
        assertThat(node.ports.connects()).isOne();
    }
}
