package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.http.TestProofs;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests logins with certificates and JWTs, at the HTTP port and the gRPC port. */
@ParameterizedClass(name = "tls.provider={0}")
@ValueSource(strings = {"native", "jdk"})
@Tag("system")
class NacosProofsTest {
    private static final String MOVE = "ConnectResetRequest";

    @AutoClose
    private final TestProofs proofs;

    @AutoClose
    private NacosNode node;

    NacosProofsTest(String provider, @TempDir Path folder) {
        proofs = new TestProofs(folder).permit("{app}", "register={app}");
        node = new NacosNode(proofs.node("nacos.port=0", "tls.provider=" + provider));
    }

    private GrpcClient connect(TestIdentity holder) throws IOException {
        return new GrpcClient(
                        node.port(),
                        GrpcSslContexts.forClient()
                                .trustManager(proofs.nodes.certificate().toFile())
                                .keyManager(
                                        holder.certificate().toFile(),
                                        holder.key().toFile())
                                .build())
                .setUp();
    }

    /**
     * Returns a token that expires in 2 s. A node accepts it for 62 s, because it allows 60 s for clock differences.
     */
    private String token(String name) {
        return proofs.issuer.token(name, Duration.ofSeconds(2));
    }

    private GrpcClient registered() {
        return registered(token("orders"));
    }

    private GrpcClient registered(String token) {
        GrpcClient client = node.connect();
        client.token = token;
        client.register("orders", 1, "");
        return client;
    }

    @Test
    void a_certificate_counts_unless_there_is_a_token_or_a_proxy() throws IOException {
        long before = node.local.budget.used(Share.CONNECTIONS);
        try (GrpcClient client = connect(proofs.workloads.issue("orders"))) {
            client.register("orders", 1, "");
            assertRefused(client.tryRegister("cart", 1, ""), 403, "'certificate:orders' may write ORDERS");
            client.deregister("orders", 1, "");

            client.token = "wrong";
            assertRefused(client.tryRegister("orders", 1, ""), 403, "not known");
            client.token = "";
            client.headers.put(Metadata.Key.of("X-Forwarded-For", Metadata.ASCII_STRING_MARSHALLER), "10.0.0.1");
            assertRefused(client.tryRegister("orders", 1, ""), 403, "needs credentials");
        }
        node.awaitConnections(0);
        assertThat(node.local.budget.used(Share.CONNECTIONS)).isEqualTo(before);
    }

    @Test
    void the_http_port_takes_both_proofs_and_closes_after_an_invalid_certificate() throws Exception {
        byte[] list = HttpConnection.get("/nacos/v1/ns/service/list");
        node.get("/ns/service/list", "Authorization", "Bearer " + token("orders"))
                .expect(200);
        try (HttpConnection valid = new HttpConnection(node.port(), proofs.tls(proofs.workloads.issue("orders")));
                HttpConnection foreign = new HttpConnection(node.port(), proofs.tls(proofs.nodes.issue("cart")))) {
            valid.ask(list).expect(200);
            assertThat(foreign.ask(list).expect(403).header("Connection")).isEqualTo("close");
            assertThat(foreign.rest()).isEmpty();
        }
    }

    @Test
    void a_client_with_an_expired_certificate_is_asked_to_connect_again() throws IOException {
        try (GrpcClient client = connect(proofs.workloads.issue("orders", "dns:host", -1))) {
            assertRefused(client.tryRegister("orders", 1, ""), 403, "expired at");
            node.pass(5, client);
            client.next(MOVE);
        }
    }

    @Test
    void a_client_whose_ca_is_missing_is_asked_to_connect_again() throws IOException {
        try (GrpcClient client = connect(proofs.nodes.issue("orders"))) {
            assertRefused(client.tryRegister("orders", 1, ""), 403, "needs credentials");
            node.pass(5, client);
            client.next(MOVE);
        }
    }

    @Test
    void a_client_is_asked_to_connect_again_before_its_certificate_expires() throws IOException {
        try (GrpcClient client = connect(proofs.workloads.issue("orders", "dns:host", Duration.ofMinutes(3)))) {
            client.register("orders", 1, "");
            for (int seconds = 0; seconds < 600 && !client.unread().contains(MOVE); seconds++) {
                node.pass(1, client);
                client.query("orders", "");
            }
            client.next(MOVE);
        }
    }

    @Test
    void renewed_tokens_keep_the_connection() {
        GrpcClient client = registered();
        for (int i = 0; i < 6; i++) {
            node.pass(30, client);
            client.token = token("orders");
            client.query("orders", "");
        }
        assertThat(client.unread()).doesNotContain(MOVE);
        assertThat(node.ids("ORDERS")).hasSize(1);
    }

    @Test
    void the_instances_of_an_idle_client_stay_while_it_moves_with_a_new_token() {
        GrpcClient idle = registered();
        node.pass(65, idle);
        idle.next(MOVE);

        node.disconnect(List.of(idle));
        node.pass(15);
        assertThat(node.ids("ORDERS")).hasSize(1);
        node.pass(50, registered());
        assertThat(node.ids("ORDERS")).hasSize(1);
    }

    @Test
    void a_token_of_another_identity_does_not_keep_a_connection_open() {
        GrpcClient client = registered();
        client.token = proofs.issuer.token("cart", Duration.ofHours(1));
        client.query("orders", "");

        node.pass(90, client);
        assertThat(client.roundTrip()).isTrue();
        node.pass(5, client);
        node.awaitConnections(0);
        proofs.time.passUntil(() -> node.ids("ORDERS").isEmpty());
    }

    @Test
    void a_new_access_line_keeps_the_connection_and_a_removed_one_ends_it() {
        GrpcClient client = registered();
        proofs.permit("orders", "read@dev");
        node.pass(10, client);
        assertThat(client.unread()).isEmpty();

        proofs.access.remove("{app}");
        node.pass(5);
        node.awaitConnections(0);
        node.pass(5);
        assertThat(node.ids("ORDERS")).isEmpty();
    }

    @Test
    void the_number_of_identities_on_one_connection_is_limited() {
        GrpcClient client = registered();
        for (String name : List.of("a", "b", "c")) {
            client.token = token(name);
            client.query("orders", "");
        }
        client.token = token("d");
        assertRefused(client.tryRegister("d", 1, ""), 403, "at most 4 identities");
    }

    @Nested
    class WithinGrace {
        private final String token = proofs.issuer.token("orders", Duration.ofSeconds(2 - 60));

        WithinGrace() {
            node.close();
            node = new NacosNode(proofs.node("nacos.port=0", "issuers=" + proofs.issuer.entry("sso") + " grace=5m"));
        }

        /** The first connection must end, because it has the right to read. */
        private GrpcClient reconnected() {
            GrpcClient first = registered(token);
            node.pass(5, first);
            first.next(MOVE);
            node.disconnect(List.of(first));
            return registered(token);
        }

        @Test
        void a_connection_keeps_its_instance_until_the_grace_ends_and_can_do_nothing_else() {
            GrpcClient client = reconnected();

            node.pass(290, client);

            assertThat(client.unread()).doesNotContain(MOVE);
            assertRefused(client.tryRegister("orders", 2, ""), 403, "expired");
            assertRefused(client.ask("SubscribeServiceRequest", "orders", ""), 403, "expired");
            assertThat(node.ids("ORDERS")).containsExactly("10.0.0.1:1");
            node.pass(10, client);
            client.next(MOVE);
        }

        @Test
        void a_new_connection_keeps_its_instance_and_the_metadata_of_an_operator() {
            GrpcClient first = reconnected();
            InstanceKey key = NacosNode.key("ORDERS", 1);
            node.local.registry.apply(new Change.PutMetadata(key, Map.of("owner", "anna")), Caller.NODE);
            node.disconnect(List.of(first));

            node.pass(40, registered(token));

            assertThat(node.local.stored(key).encoded().instance().metadata()).containsEntry("owner", "anna");
        }

        @Test
        void the_instance_leaves_with_its_connection() {
            node.disconnect(List.of(reconnected()));
            node.pass(5);

            assertThat(node.ids("ORDERS")).isEmpty();
        }

        @Test
        void a_client_whose_instance_was_removed_is_asked_for_a_new_token() {
            GrpcClient client = reconnected();

            node.local.registry.apply(new Change.Cancel(NacosNode.key("ORDERS", 1)), Caller.NODE);
            node.pass(5, client);
            client.healthCheck();

            assertThat(node.ids("ORDERS")).isEmpty();
            assertThat(client.unread()).contains(MOVE);
        }

        @Test
        void over_http_the_token_only_beats_and_repeats_its_registration() {
            send("POST", "instance").expect(200);
            node.pass(5);

            assertThat(send("PUT", "instance/beat").expect(200).text()).contains("10200");
            send("POST", "instance").expect(200);
            send("PUT", "instance").expect(403);
            send("DELETE", "instance").expect(403);
            send("GET", "instance/list").expect(403);
        }

        private HttpAnswer send(String method, String route) {
            return RawRequest.of(method, "/nacos/v1/ns/" + route + "?serviceName=orders&ip=10.0.0.1&port=1")
                    .header("accessToken", token)
                    .sendTo(node);
        }
    }
}
