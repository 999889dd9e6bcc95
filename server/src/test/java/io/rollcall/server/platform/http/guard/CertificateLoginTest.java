package io.rollcall.server.platform.http.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.rollcall.client.model.Vips;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.http.TestProofs;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass(name = "tls.provider={0}")
@ValueSource(strings = {"native", "jdk"})
class CertificateLoginTest {
    private static final RawRequest WHO = RawRequest.of("GET", "/api/v1/identity");

    @AutoClose
    private final TestProofs proofs;

    @AutoClose
    private final LocalNode node;

    CertificateLoginTest(String provider, @TempDir Path folder) {
        proofs = new TestProofs(folder).permit("alice", "read@*").permit("alice", "operate@shop");
        proofs.access.add("ops", "admin").when("hosts", "register={app}", "certificate:dns={app}.apps.example");
        node = proofs.node("consul.enabled=true", "fallback=bank=shop", "tls.provider=" + provider)
                .start();
    }

    private TestIdentity orders() {
        return proofs.workloads.issue("host", "dns:other.example,dns:orders.APPS.example", Duration.ofMinutes(5));
    }

    private HttpAnswer ask(TestIdentity holder, RawRequest request) throws Exception {
        return ask(proofs.tls(holder), request);
    }

    private HttpAnswer ask(SSLContext tls, RawRequest request) throws IOException {
        try (HttpConnection connection = new HttpConnection(node.port(), tls)) {
            return connection.ask(request.bytes());
        }
    }

    private static RawRequest registration(String app, String vip) {
        return RawRequest.json(
                "POST",
                "/eureka/apps/" + app,
                InstanceBody.of(LocalNode.instance(app, "1").withVips(new Vips(vip, null)))
                        .json());
    }

    @Test
    void a_workload_registers_only_its_application_and_reads_only_its_namespace() throws Exception {
        SSLContext orders = proofs.tls(orders());

        ask(orders, registration("ORDERS", "orders")).expect(204);
        ask(orders, registration("CART", "cart")).expect(403);
        assertThat(ask(orders, registration("ORDERS", "unused")).expect(403).text())
                .contains("virtual address unused");
        ask(orders, RawRequest.of("GET", "/v1/health/service/orders")).expect(200);
        ask(orders, RawRequest.of("GET", "/v1/health/service/orders?ns=shop")).expect(403);
        ask(orders, RawRequest.of("GET", "/v1/health/service/orders?token=wrong"))
                .expect(401);
        assertThat(node.get("/api/v1/instances/ORDERS/1/history", "Authorization", AccessList.basic("ops"))
                        .text())
                .contains("certificate:orders.APPS.example at 127.0.0.1");
    }

    @Test
    void a_refusal_names_what_the_node_saw() throws Exception {
        String name = "a-long-name-that-no-line-has.eu-west.example";
        try (CapturedLog audit = new CapturedLog("rollcall.audit")) {
            assertThat(ask(proofs.nodes.issue("alice"), WHO).expect(401).text())
                    .contains("'CN=alice' from 'CN=nodes'", "tls.client-trusted-file");
            assertThat(ask(proofs.nodes.issue("", "dns:bare.example", 1), WHO)
                            .expect(401)
                            .text())
                    .contains("'bare.example' from");
            assertThat(ask(proofs.workloads.issue("ops", "dns:" + name, 1), WHO)
                            .expect(403)
                            .text())
                    .contains("no uri; dns=" + name + "; cn=ops");
            assertThat(audit.linesWith("from 'certificate:" + name + "' at")).hasSize(1);
        }
    }

    @Test
    void a_password_takes_precedence_and_the_certificate_of_a_proxy_is_ignored() throws Exception {
        ask(proofs.nodes.issue("foreign"), WHO.header("Authorization", AccessList.basic("ops")))
                .expect(200);
        ask(orders(), WHO.header("Authorization", AccessList.basic("ops", "wrong")))
                .expect(401);
        ask(orders(), WHO.header("X-Forwarded-For", "10.0.0.1")).expect(401);
        ask(orders(), WHO.header("Forwarded", "for=10.0.0.1")).expect(401);
    }

    @Tag("system")
    @ParameterizedTest
    @CsvSource({"time, 401, expired at", "CA, 401, tls.client-trusted-file", "line, 403, no line"})
    void the_end_of_a_login_reaches_connections_watches_and_resumed_sessions(String what, int status, String cause)
            throws Exception {
        SSLContext tls = proofs.tls(orders());
        try (HttpConnection kept = new HttpConnection(node.port(), tls);
                HttpConnection watch = new HttpConnection(node.port(), tls)) {
            kept.ask(WHO.bytes()).expect(200);
            watch.send(RawRequest.of("GET", "/api/v1/watch")
                    .header("Accept", "text/event-stream")
                    .bytes());
            watch.read(true).expect(200);
            InputStream events = watch.chunks();
            assertThat(events.read()).isPositive();

            switch (what) {
                case "time" -> node.pass(Duration.ofMinutes(10));
                case "CA" ->
                    Files.write(proofs.workloads.certificate(), Files.readAllBytes(proofs.nodes.certificate()));
                default -> proofs.access.remove("hosts");
            }
            node.pass(Duration.ofSeconds(20));

            assertThat(kept.ask(WHO.bytes()).expect(status).text()).contains(cause);
            assertThat(kept.rest()).isEmpty();
            assertThat(events).asString(StandardCharsets.UTF_8).contains("its credentials are no longer valid");
            ask(tls, WHO).expect(status);
        }
    }

    @Tag("system")
    @Test
    void a_client_that_called_before_its_ca_was_trusted_logs_in_afterwards() throws Exception {
        TestIdentity alice = proofs.nodes.issue("alice");
        // Java's own key manager sends only a certificate whose CA the node names.
        JdkSslContext tls = (JdkSslContext) SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(proofs.nodes.certificate().toFile())
                .keyManager(alice.certificate().toFile(), alice.key().toFile())
                .build();
        assertThat(ask(tls.context(), WHO).expect(401).text()).doesNotContain("CN=alice");

        Files.write(proofs.workloads.certificate(), Files.readAllBytes(proofs.nodes.certificate()));
        node.pass(Duration.ofSeconds(20));

        ask(tls.context(), WHO).expect(200);
    }

    @Tag("system")
    @Test
    void an_operator_of_one_namespace_sees_no_authors_or_callers_in_another() throws Exception {
        SSLContext alice = proofs.tls(proofs.workloads.issue("alice"));
        for (String namespace : List.of("shop", "bank")) {
            String root = "/ns/" + namespace;
            boolean operates = namespace.equals("shop");
            node.get(root + "/eureka/apps/ORDERS", "Authorization", AccessList.basic("ops"));

            assertThat(ask(alice, RawRequest.of("GET", root + "/api/v1/identity"))
                            .json()
                            .path("role")
                            .asText())
                    .isEqualTo(operates ? "operate" : "read");
            assertThat(ask(alice, RawRequest.of("GET", root + "/api/v1/instances/ORDERS/1/history"))
                            .text())
                    .contains("\"showsAuthors\":" + operates);
        }
        assertThat(ask(alice, RawRequest.of("GET", "/ns/shop/api/v1/applications/ORDERS/callers"))
                        .text())
                .contains("that you do not operate: 1")
                .doesNotContain("bank");
    }

    @Tag("system")
    @Test
    void a_line_with_an_unknown_source_matches_no_caller_and_blocks_no_removal() throws Exception {
        proofs.access.add("ops", "admin").when("typo", "read", "ssso:sub=x").remove("hosts");
        node.pass(Duration.ofSeconds(2));
        String signIn = Objects.requireNonNull(node.node.http().access())
                .credentials()
                .signInToken(Proof.ofJson(
                        "ssso", "sub", Map.of("sub", "x"), proofs.time.instant().plusSeconds(600)));

        ask(orders(), WHO).expect(403);
        node.get("/api/v1/identity", "Authorization", "Bearer " + signIn).expectProblem(401, "issuer ssso");
        assertThat(warnings(node)).contains("matches no caller", "this node knows certificate, sso");
        proofs.access.remove("typo");
        node.pass(Duration.ofSeconds(2));
        assertThat(warnings(node)).doesNotContain("access.file");
    }

    @Test
    void a_node_starts_without_the_source_of_a_line() {
        try (LocalNode plain = proofs.access.add("ops", "admin").node()) {
            assertThat(warnings(plain)).contains("needs the setting tls.client-trusted-file");
        }
    }

    private static String warnings(LocalNode of) {
        return of.get("/api/v1/cluster", "Authorization", AccessList.basic("ops"))
                .expect(200)
                .json()
                .path("warnings")
                .toString();
    }

    @Test
    void client_certificates_need_tls() {
        assertThatThrownBy(() -> proofs.access.node("tls.client-trusted-file=" + proofs.workloads.certificate()))
                .hasMessageContaining("needs tls.key-file");
    }
}
