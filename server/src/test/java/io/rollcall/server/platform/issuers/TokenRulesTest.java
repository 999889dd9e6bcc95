package io.rollcall.server.platform.issuers;

import static io.rollcall.server.platform.issuers.IssuerNode.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.rollcall.server.protocol.v1.WatchReader;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which tokens a node accepts, and what it says about the others. */
class TokenRulesTest {
    @AutoClose
    private final IssuerNode kube;

    TokenRulesTest(@TempDir Path folder) throws IOException {
        kube = new IssuerNode(folder);
    }

    private HttpAnswer renewWith(String claim, @Nullable Object value) {
        Map<String, Object> claims = kube.claims();
        claims.compute(claim, (name, old) -> value);
        return kube.renew(kube.issuer.sign(claims));
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void a_refusal_names_the_wrong_claim_and_its_value() {
        kube.start("");
        renewWith("aud", List.of("other", "rollcall")).expect(200);
        renewWith("aud", "account").expectProblem(401, "audience [account]");
        renewWith("aud", null).expectProblem(401, "audience");
        renewWith("iss", kube.issuer.url() + "/").expectProblem(401, kube.issuer.url() + "/,");
        renewWith("iss", null).expectProblem(401, "issuer (none)");
        renewWith("sub", null).expectProblem(401, "claim sub");
        renewWith("exp", null).expectProblem(401, "claim exp");
        renewWith("exp", "never").expectProblem(401, "well-formed");
        renewWith("sub", "guest").expectProblem(403, "guest");
        assertThat(kube.get("/metrics").text())
                .contains(
                        "registry_token_checks_total{result=\"valid\"} 2",
                        "registry_token_checks_total{result=\"invalid\"} 7");
    }

    @Test
    void nbf_and_exp_have_a_minute_of_leeway_also_for_a_remembered_token() {
        kube.start("");
        long now = kube.time.instant().getEpochSecond();
        renewWith("nbf", now + 60).expect(200);
        renewWith("nbf", now + 61).expectProblem(401, "not valid before");
        String token = kube.token(Duration.ofSeconds(-59));
        kube.renew(token).expect(200);
        kube.time.pass(Duration.ofSeconds(1));
        assertThat(kube.renew(token).expectProblem(401, "expired at").header("Connection"))
                .isEqualTo("close");
    }

    @Test
    void only_the_types_of_id_tokens_and_access_tokens_count() {
        kube.start("");
        Map.of("JWT", 200, "at+jwt", 200, "application/at+JWT", 200, "logout+jwt", 401)
                .forEach((type, status) -> kube.renew(
                                TestIssuer.sign(kube.issuer.key(), Map.of("alg", "ES256", "typ", type), kube.claims()))
                        .expect(status));
    }

    @Test
    void only_a_signature_of_the_named_issuer_counts() {
        try (TestIssuer other = new TestIssuer(kube.time)) {
            kube.start(";" + other.entry("other"));
            kube.renew(other.sign(kube.claims())).expectProblem(401, "signature is not from issuer kube");
            kube.renew(other.token("pod:orders", HOUR)).expect(403);
            String payload = kube.token(HOUR).split("\\.", -1)[1];
            kube.renew(encoded("{\"alg\":\"none\"}") + "." + payload + ".").expectProblem(401, "signed");
            kube.renew(encoded("{\"alg\":\"HS256\"}") + "." + payload + ".AAAA").expectProblem(401, "HS256");
            kube.renew(encoded("{\"alg\":\"ES256\"}") + "." + payload + "." + "A".repeat(86))
                    .expectProblem(401, "signature");
            JWK own = TestIssuer.newKey("own");
            kube.renew(TestIssuer.sign(
                            own, Map.of("alg", "ES256", "jwk", own.toPublicJWK().toJSONObject()), kube.claims()))
                    .expect(401);
            kube.renew(TestIssuer.sign(
                            kube.issuer.key(), Map.of("alg", "ES256", "crit", List.of("x"), "x", 1), kube.claims()))
                    .expect(401);
        }
    }

    @Test
    void a_key_counts_only_for_its_use_and_algorithm() throws JOSEException {
        JWK rsa = new RSAKeyGenerator(2_048)
                .keyID("rsa")
                .algorithm(JWSAlgorithm.RS256)
                .generate();
        JWK ec = kube.issuer.key();
        kube.issuer.publish(
                rsa,
                new ECKey.Builder(ec.toECKey()).keyUse(KeyUse.ENCRYPTION).build(),
                new RSAKeyGenerator(1_024, true).generate());
        kube.start("");
        kube.renew(kube.token(HOUR)).expect(200);
        kube.renew(TestIssuer.sign(rsa, Map.of("alg", "PS256"), kube.claims())).expect(401);
        kube.renew(TestIssuer.sign(ec, kube.claims())).expect(401);
        assertThat(kube.get("/metrics").text()).contains("registry_issuer_keys{issuer=\"kube\"} 1");
    }

    @Test
    void damaged_tokens_are_invalid_and_no_reason_quotes_them() {
        kube.start("");
        String good = kube.token(HOUR);
        List<String> tokens = new ArrayList<>(List.of(good + ".a.b", "e".repeat(TokenChecks.MAX_TOKEN_CHARS + 1)));
        IntStream.range(0, good.length() - 1).forEach(length -> tokens.add(good.substring(0, length)));
        for (String json :
                List.of("null", "[]", "{\"alg\":null}", "{\"aud\":[null,1]}", "{\"a\":" + "[".repeat(20_000))) {
            tokens.add(encoded(json) + good.substring(good.indexOf('.')));
            tokens.add(good.replaceFirst("\\..*\\.", "." + encoded(json) + "."));
        }
        assertThat(tokens)
                .allSatisfy(token -> assertThat(kube.issuers()
                                .check(token, InetAddress.getLoopbackAddress())
                                .join())
                        .isInstanceOf(TokenResult.Invalid.class)
                        .asString()
                        .doesNotContain("eyJ"));
    }

    @Test
    void the_refusal_of_a_token_with_too_many_groups_names_the_cause() {
        kube.start("");
        Map<String, Object> claims = kube.issuer.claims("alice", HOUR);
        claims.put("_claim_names", Map.of("groups", "src1"));
        kube.renew(kube.issuer.sign(claims)).expectProblem(403, "too many groups");
    }

    @Test
    void a_remembered_token_loses_the_rights_of_a_removed_line() throws IOException {
        kube.start("");
        String token = kube.token(HOUR);
        kube.renew(token).expect(200);
        kube.removeLine("pods");
        kube.time.passUntil(() -> kube.renew(token).status() == 403);
    }

    @Test
    void a_watch_ends_with_its_token() {
        kube.start("");
        kube.node().register("ORDERS", "o-1");
        try (WatchReader ending =
                        new WatchReader(kube.node().port(), "", "Bearer " + kube.token(Duration.ofSeconds(-55)));
                WatchReader lasting = new WatchReader(kube.node().port(), "", "Bearer " + kube.token(HOUR))) {
            Eventually.until(() -> ending.shown().size() + lasting.shown().size() == 2);
            kube.time.pass(Duration.ofSeconds(12));
            Eventually.until(ending::hasEnded);
            assertThat(lasting.hasEnded()).isFalse();
        }
    }
}
