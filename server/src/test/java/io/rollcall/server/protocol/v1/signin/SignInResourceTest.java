package io.rollcall.server.protocol.v1.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exchange of a code, and the life of its token. */
class SignInResourceTest {
    private static final String LOGIN = "/api/v1/login";

    // The example of RFC 7636.
    private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
    private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

    @AutoClose
    private final SignInNode at;

    SignInResourceTest(@TempDir Path folder) throws IOException {
        at = new SignInNode(folder);
        at.claims.put("nonce", CHALLENGE);
    }

    private HttpAnswer redeem() {
        return at.node.post(
                LOGIN,
                JsonText.write(Map.of("code", "the&code", "verifier", VERIFIER, "redirectUri", "http://localhost/")));
    }

    private String token() {
        return redeem().expect(200).json().path("token").asText();
    }

    private HttpAnswer identity(String token) {
        return at.node.get("/api/v1/identity", "Authorization", "Bearer " + token);
    }

    private void answer(String path, int status, Object body) {
        at.issuer.route(path, request -> new TestIssuer.Response(status, body));
    }

    @Test
    void the_provider_gets_encoded_parameters() {
        assertThat(at.node.json(LOGIN).path("url").asText())
                .isEqualTo(
                        at.issuer.url()
                                + "/authorization?client_id=rollcall&scope=openid%20profile%20email&response_type=code&code_challenge_method=S256");
        assertThat(redeem().expect(200).header("Cache-Control")).isEqualTo("no-store");
        assertThat(at.issuer.requests("/token").get(0).body())
                .isEqualTo("grant_type=authorization_code&code=the%26code&code_verifier=" + VERIFIER
                        + "&redirect_uri=http%3A%2F%2Flocalhost%2F&client_id=rollcall");
    }

    @Test
    void the_history_and_the_audit_log_name_the_person() {
        at.node.register("ORDERS", "o-1");
        try (CapturedLog audit = new CapturedLog("rollcall.audit")) {
            String token = token();
            at.node
                    .put("/api/v1/instances/ORDERS/o-1/override?status=DOWN", "Authorization", "Bearer " + token)
                    .expect(204);

            assertThat(at.node
                            .get("/api/v1/instances/ORDERS/o-1/history", "Authorization", "Bearer " + token)
                            .text())
                    .contains("company:alice");
            assertThat(String.join("\n", audit.linesWith("by 'company:alice'")))
                    .contains("signed in until", "/override")
                    .doesNotContain(token);
        }
    }

    @Test
    void a_sign_in_outlasts_its_key_but_gets_no_grace_and_cannot_prolong_itself() {
        String token = token();
        at.node.get("/page/token", "Authorization", "Bearer " + token).expect(400);
        at.issuer.publish(TestIssuer.newKey("second"));
        at.time.pass(Duration.ofMinutes(2));
        at.issuer.fail();
        at.time.pass(Duration.ofMinutes(7));
        identity(token).expect(200);

        at.time.pass(Duration.ofMinutes(1));

        identity(token).expectProblem(401, "expired", "sign in again");
    }

    @Test
    void the_current_access_file_decides_the_rights() throws IOException {
        String token = token();
        SyncedFile.update(at.accessFile, "admins read company:groups=admins\n");
        at.time.passUntil(() -> identity(token).json().path("role").asText().equals("read"));

        SyncedFile.update(at.accessFile, "others read company:groups=others\n");
        at.time.passUntil(() -> identity(token).status() == 403);
    }

    @Test
    void a_damaged_token_is_explained() {
        identity(token() + "A").expectProblem(401, "sign in again");
    }

    @Test
    void a_token_holds_only_values_that_add_a_grant_and_must_fit_into_a_header() {
        List<String> many =
                IntStream.range(0, 600).mapToObj(number -> "team-" + number).toList();
        at.claims.putAll(Map.of("sub", "zoë.~", "units", many, "groups", List.of("x".repeat(500), "team-shop")));
        assertThat(token()).hasSizeLessThan(200);
        assertThat(identity(token()).json().path("name").asText()).isEqualTo("company:zoë.~");

        at.claims.put("groups", many.subList(0, 450));
        identity(token()).expect(200);
        at.claims.put("groups", many);
        redeem().expectProblem(403, "too many values");
    }

    @Test
    void the_id_token_needs_nonce_audience_and_issuer_of_the_sign_in() {
        at.claims.remove("nonce");
        assertThat(redeem().expectProblem(401, "nonce").header("WWW-Authenticate"))
                .startsWith("Bearer");
        at.claims.putAll(Map.of("nonce", CHALLENGE, "aud", "account"));
        redeem().expectProblem(401, "audience", "account");
        at.claims.putAll(at.otherIssuer.claims("alice", Duration.ofMinutes(5)));
        answer("/token", 200, Map.of("id_token", at.otherIssuer.sign(at.claims)));
        redeem().expectProblem(401, "from issuer other");
    }

    @Test
    void an_id_token_gets_no_grace() {
        answer("/keys", 503, "");
        at.time.pass(Duration.ofMinutes(7));

        redeem().expectProblem(401, "no grace");
    }

    @Test
    void userinfo_only_adds_claims_about_the_same_person() {
        answer("/userinfo", 200, Map.of("sub", "alice", "groups", List.of("admins")));
        at.claims.put("groups", List.of("guests"));
        redeem().expectProblem(403, "guests");
        at.claims.remove("groups");
        redeem().expect(200);
        answer("/userinfo", 200, Map.of("sub", "bob", "groups", List.of("admins")));
        redeem().expect(403);
        at.claims.put("email_verified", true);
        answer("/userinfo", 200, Map.of("sub", "alice", "email", "carol@example.org", "email_verified", false));
        redeem().expect(403);
    }

    @Test
    void a_failure_of_the_provider_is_explained_without_the_code() {
        answer("/token", 400, Map.of("error", "invalid_grant", "error_description", "unknown: the&code"));
        assertThat(redeem().expect(401).detail()).endsWith("invalid_grant");
        answer("/token", 401, Map.of("error", "invalid_client", "error_description", "wrong secret"));
        redeem().expectProblem(401, "wrong secret", "secret-file");
        for (String body : List.of("", "null", "[]", "<html>", "{}")) {
            answer("/token", 200, body);
            redeem().expectProblem(503, "issuer company", "/token responds with 200");
        }
    }

    @Test
    void a_malformed_request_does_not_reach_the_provider() {
        for (String body :
                List.of("", "{", "[]", "{\"code\":1}", "{\"code\":\"a\",\"verifier\":\"b\",\"redirectUri\":\"c\"}")) {
            at.node.post(LOGIN, body).expect(400);
        }
        assertThat(at.issuer.requests("/token")).isEmpty();
    }

    @Test
    void a_node_that_requires_tls_refuses_a_sign_in_without_it(@TempDir Path folder) {
        TestIdentity tls = TestIdentity.create(folder, "node");
        try (LocalNode secured =
                new LocalNode("tls.key-file=" + tls.key(), "tls.certificates-file=" + tls.certificate())) {
            secured.get(LOGIN).expectProblem(403, "use https");
            secured.post(LOGIN, "{}").expectProblem(403, "use https");
        }
    }

    @Test
    void only_four_sign_ins_wait_for_a_provider_that_hangs() {
        String token = token();
        at.issuer.hang();
        List<CompletableFuture<HttpAnswer>> waiting = Stream.generate(
                        () -> CompletableFuture.supplyAsync(this::redeem, task -> new Thread(task).start()))
                .limit(4)
                .toList();
        Eventually.until(() -> at.issuer.requests("/token").size() == 5);

        redeem().expectProblem(503, "too many sign-ins");
        identity(token).expect(200);

        at.issuer.close();
        waiting.forEach(each -> each.join().expectProblem(503, "cannot sign in"));
    }
}
