package io.rollcall.server.platform.issuers;

import static io.rollcall.server.platform.issuers.IssuerNode.HOUR;
import static io.rollcall.server.platform.issuers.IssuerNode.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.config.rules.IssuerSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where the keys come from, and how a node follows their changes. */
class IssuerKeysTest {
    @AutoClose
    private final IssuerNode kube;

    IssuerKeysTest(@TempDir Path folder) throws IOException {
        kube = new IssuerNode(folder);
    }

    @Test
    void a_new_key_counts_at_once_and_the_withdrawn_one_ends_its_tokens() {
        kube.start("");
        String old = kube.token(HOUR);
        kube.renew(old).expect(200);
        kube.issuer.publish(TestIssuer.newKey("second"));
        kube.renew(kube.token(HOUR)).expect(200);
        kube.renew(old).expectProblem(401, "key id first");
    }

    @Test
    void a_key_that_is_replaced_under_its_id_ends_its_tokens_within_a_minute() {
        kube.start("");
        String old = kube.token(HOUR);
        kube.renew(old).expect(200);
        kube.issuer.publish(TestIssuer.newKey("first"));
        kube.time.pass(MINUTE);
        kube.renew(old).expect(401);
        kube.renew(kube.token(HOUR)).expect(200);
    }

    @Test
    void unknown_keys_cause_one_fetch_in_ten_seconds() {
        kube.start("");
        String token = kube.tokenOfUnknownKey();
        for (int second = 0; second < 20; second++) {
            kube.renew(token).expect(401);
            kube.time.pass(Duration.ofSeconds(1));
        }
        assertThat(kube.issuer.requests("/keys")).hasSize(1 + 2);
    }

    @Test
    void a_url_of_keys_replaces_discovery_and_each_fetch_reads_the_token_file() throws IOException {
        Path file = Files.writeString(kube.folder.resolve("token"), "one\n");
        kube.start("keys=" + kube.issuer.url() + "/keys token-file=" + file);
        Files.writeString(file, "two");
        kube.time.pass(MINUTE);
        assertThat(kube.issuer.requests(TestIssuer.DISCOVERY)).isEmpty();
        assertThat(kube.issuer.requests("/keys"))
                .allMatch(request -> request.accept().contains("application/jwk-set+json"))
                .extracting(TestIssuer.Request::authorization)
                .containsExactly("Bearer one", "Bearer two");
    }

    @Test
    void a_file_of_keys_needs_no_provider_and_may_have_broken_keys() throws IOException {
        Path file = Files.writeString(
                kube.folder.resolve("keys"), kube.issuer.keySet().replace("[", "[{\"kty\":\"RSA\"},"));
        kube.issuer.fail();
        kube.start("keys=" + file);
        kube.renew(kube.token(HOUR)).expect(200);
        assertThat(kube.warnings()).doesNotContain("kube");
    }

    @Test
    void a_spiffe_bundle_has_keys_for_tokens_of_the_type_jose() throws IOException {
        Path file = Files.writeString(
                kube.folder.resolve("keys"), kube.issuer.keySet().replace("[{", "[{\"use\":\"jwt-svid\","));
        kube.start("keys=" + file);

        kube.renew(TestIssuer.sign(kube.issuer.key(), Map.of("alg", "ES256", "typ", "JOSE"), kube.claims()))
                .expect(200);
    }

    @Test
    void an_unusable_answer_leaves_the_keys_and_the_warning_explains_it() {
        kube.start("");
        Map.of(
                        new TestIssuer.Response(302, "{}"), "redirects are not followed",
                        new TestIssuer.Response(403, "{}"), "token-file",
                        new TestIssuer.Response(200, "<html>"), "not a JWK set",
                        new TestIssuer.Response(200, "null"), "not a JWK set",
                        new TestIssuer.Response(200, "{\"keys\":[]}"), "no signing key",
                        new TestIssuer.Response(200, kube.issuer.keySet() + " ".repeat(Provider.MAX_BYTES)),
                                "more than 1048576 bytes")
                .forEach((response, words) -> {
                    kube.issuer.route("/keys", request -> response);
                    kube.time.pass(MINUTE);
                    assertThat(kube.warnings()).contains(words);
                    kube.renew(kube.token(HOUR)).expect(200);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "https://sso.test, https://sso.test/, https://sso.test/keys, names the issuer https://sso.test/",
        "https://sso.test, https://sso.test, http://localhost/keys, must begin with https",
        "http://localhost, http://localhost, http://sso.test/keys, must begin with https",
        "http://localhost, http://localhost, file:/keys, needs a host"
    })
    void discovery_must_name_the_issuer_and_a_secure_url(String url, String named, String keys, String words) {
        Issuer issuer = IssuerSyntax.parse("a=" + url + " audience=b").get(0);
        assertThatThrownBy(() -> ProviderEndpoints.of(issuer, Map.of("issuer", named, "jwks_uri", keys)))
                .hasMessageContaining(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"token-file=", "trusted-file=", "keys=", "sign-in=1h secret-file="})
    void a_missing_file_stops_the_start(String option) {
        assertThatThrownBy(() -> kube.start(option + kube.folder.resolve("missing")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("issuer kube", "missing");
    }

    @Test
    void keys_that_cannot_be_saved_still_apply() throws IOException {
        Files.createFile(kube.folder.resolve("data"));
        kube.start("");
        kube.renew(kube.token(HOUR)).expect(200);
        assertThat(kube.warnings()).contains("cannot save the keys of issuer kube");
    }
}
