package io.rollcall.server.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that log in with a token or a certificate. */
class ProofOptionsTest {
    private final Path folder;
    private final TestAuthority authority;

    @AutoClose
    private final TestIssuer issuer = new TestIssuer(InstantSource.fixed(LocalNode.START));

    @AutoClose
    private final LocalNode node;

    ProofOptionsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        authority = TestAuthority.create(folder, "authority");
        TestIdentity own = authority.issue("node");
        node = new LocalNode(
                "access.file="
                        + Files.writeString(
                                folder.resolve("access"),
                                "people read company:sub=sam\nhosts read certificate:cn=shop\n"),
                "data-dir=" + folder.resolve("data"),
                "issuers=" + issuer.entry("company"),
                "tls.key-file=" + own.key(),
                "tls.certificates-file=" + own.certificate(),
                "tls.client-trusted-file=" + authority.certificate());
    }

    private String url() {
        return "https://127.0.0.1:" + node.port();
    }

    private CommandRun run(String... words) {
        return CommandRun.of(
                Map.of(
                        "ROLLCALL_AT",
                        url(),
                        "ROLLCALL_TRUSTED_FILE",
                        authority.certificate().toString()),
                words);
    }

    private String token(Duration life) throws IOException {
        return "--credentials-file=" + Files.writeString(folder.resolve("token"), issuer.token("sam", life) + "\n");
    }

    @Test
    void a_token_is_accepted_or_its_refusal_is_explained() throws IOException {
        run("ls", token(Duration.ofHours(1))).expect(0);

        String expired = token(Duration.ofHours(-1));
        assertThat(run("ls", expired).expectFailure(1, "expired").err()).doesNotContain("eyJ", "--credentials-file");
        run("diff", url(), url(), expired).expectFailure(2, "does not accept this token", "expired");
    }

    @Test
    void a_key_variable_without_a_certificate_is_an_error() throws IOException {
        CommandRun listed = CommandRun.of(
                Map.of("ROLLCALL_KEY_FILE", "licence.key"),
                "ls",
                "--at=" + url(),
                "--trusted-file=" + authority.certificate(),
                token(Duration.ofHours(1)));

        listed.expectFailure(2, "ROLLCALL_KEY_FILE", "needs both");
    }

    @Test
    void a_certificate_is_accepted_or_its_refusal_is_explained() {
        TestIdentity shop = authority.issue("shop");
        run("--key-file", shop.key().toString(), "--certificates-file=" + shop.certificate(), "ls")
                .expect(0);

        TestIdentity stranger = TestAuthority.create(folder, "foreign").issue("stranger");
        run("ls", "--key-file=" + stranger.key(), "--certificates-file=" + stranger.certificate())
                .expectFailure(1, "certificate", "foreign");
        run("ls", "--key-file=" + shop.key()).expectFailure(2, "needs both");
        run("ls", "--key-file=" + shop.key(), "--certificates-file=" + stranger.certificate())
                .expectFailure(2, "--certificates-file", "has no certificate of the private key");
    }
}
