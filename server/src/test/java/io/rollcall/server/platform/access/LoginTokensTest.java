package io.rollcall.server.platform.access;

import static io.rollcall.server.platform.access.LoginTokens.Use.NACOS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginTokensTest {
    private static final AccessFile.Entry LINE = line("read", "old secret");

    private Instant now = Instant.EPOCH;
    private final LoginTokens node = ofCluster("one");
    private final String token = node.issue(NACOS, LINE);

    private static AccessFile.Entry line(String role, String secret) {
        return new AccessFile.Entry(Identity.parse("shop.eu", role), GeneratedSecret.of(secret));
    }

    private static KnownCallers file(AccessFile.Entry... lines) {
        AccessFile file = AccessFile.EMPTY;
        for (AccessFile.Entry line : lines) {
            file = file.with(line);
        }
        return new KnownCallers(file);
    }

    private LoginTokens alone(String... settings) {
        return new LoginTokens(Config.of(LocalNode.settings(settings)), () -> now, new SecureRandom());
    }

    private LoginTokens ofCluster(String... secrets) {
        LoginTokens tokens = alone();
        tokens.signWith(Stream.of(secrets).map(secret -> secret.getBytes(UTF_8)).toList());
        return tokens;
    }

    @Test
    void a_token_stands_for_the_line_with_its_secret_in_its_present_role() {
        AccessFile.Entry next = line("read", "new secret");
        AccessFile.Entry promoted = line("operate", "old secret");

        assertThat(node.owner(NACOS, token, file(next, LINE))).isEqualTo(LINE);
        assertThat(node.owner(NACOS, token, file(promoted))).isEqualTo(promoted);
        assertThat(node.owner(NACOS, token, file(next))).isNull();
    }

    @Test
    void only_the_unchanged_token_of_a_sign_in_gives_its_proof_and_only_in_its_cluster() {
        Proof proof = new Proof("company", "", Map.of("a.b", List.of("~", "zoë", ""), "c", List.of("d")), now);
        String signIn = node.issueSignIn(proof);

        assertThat(ofCluster("two", "one").proof(signIn)).contains(proof);
        assertThat(ofCluster("two").proof(signIn)).isEmpty();
        assertThat(node.proof(token)).isEmpty();
        for (int i = 0; i < signIn.length(); i++) {
            String start = signIn.substring(0, i);
            assertThat(node.proof(start)).isEmpty();
            assertThat(node.proof(start + (char) (signIn.charAt(i) ^ 1) + signIn.substring(i + 1)))
                    .isEmpty();
        }
    }

    @Test
    void a_token_expires() {
        now = now.plus(Duration.ofHours(1)).minusMillis(1);
        assertThat(node.owner(NACOS, token, file(LINE))).isNotNull();
        now = now.plusMillis(1);
        assertThat(node.owner(NACOS, token, file(LINE))).isNull();
    }

    @Test
    void a_token_that_lacks_its_end_or_a_part_before_the_signature_is_refused() {
        int signature = token.lastIndexOf('.');
        for (int length = 0; length < token.length(); length++) {
            String start = token.substring(0, length);
            assertThat(node.owner(NACOS, start, file(LINE))).isNull();
            if (length < signature) {
                assertThat(node.owner(NACOS, start + token.substring(signature), file(LINE)))
                        .isNull();
            }
        }
    }

    @Test
    void neighbouring_steps_of_a_change_of_the_cluster_secret_accept_each_others_tokens() {
        LoginTokens swapped = ofCluster("two", "one");

        assertThat(swapped.owner(NACOS, token, file(LINE))).isNotNull();
        assertThat(ofCluster("one", "two").owner(NACOS, swapped.issue(NACOS, LINE), file(LINE)))
                .isNotNull();
        assertThat(ofCluster("two").owner(NACOS, swapped.issue(NACOS, LINE), file(LINE)))
                .isNotNull();
        assertThat(ofCluster("two").owner(NACOS, token, file(LINE))).isNull();
    }

    @Test
    void the_tokens_of_a_single_node_outlast_its_restart_if_it_has_a_tls_key(@TempDir Path folder) throws IOException {
        String key = "tls.key-file=" + Files.writeString(folder.resolve("key.pem"), "a key");
        String before = alone(key).issue(NACOS, LINE);

        assertThat(alone(key).owner(NACOS, before, file(LINE))).isNotNull();
        assertThat(alone().owner(NACOS, before, file(LINE))).isNull();
        assertThat(alone(key, "cluster-secret-file=secret").owner(NACOS, before, file(LINE)))
                .isNull();
    }
}
