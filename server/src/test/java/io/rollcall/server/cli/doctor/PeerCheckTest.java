package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.Finding;
import io.rollcall.server.protocol.peers.ClusterSecret;
import io.rollcall.server.protocol.peers.PeerGreeting;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerCheckTest {
    private static final String SECRET = "0123456789abcdef".repeat(2);

    @TempDir
    Path folder = Path.of(".");

    private Path secretFile = Path.of(".");
    private PeerGreeting greeting = greeting(SECRET);

    private static PeerGreeting greeting(String secret) {
        return new PeerGreeting(Optional.empty(), ClusterSecret.of(secret), "a", new SecureRandom());
    }

    private PeerCheck check(String address) {
        return new PeerCheck(
                config("peers=" + address, "cluster-secret-file=" + secretFile),
                List.of(new PeerAddress(address)),
                greeting);
    }

    @BeforeEach
    void writeSecret() throws IOException {
        secretFile = Files.writeString(folder.resolve("cluster-secret"), SECRET);
        Files.setPosixFilePermissions(secretFile, PosixFilePermissions.fromString("rw-------"));
    }

    @AfterEach
    void close() {
        greeting.close();
    }

    @Test
    void a_node_with_another_secret_is_found() {
        try (LocalNode node = LocalNode.inRealTime("cluster-secret-file=" + secretFile)) {
            assertNoProblem(check(node.url()));
            greeting.close();
            greeting = greeting("another".repeat(5));

            assertProblem(
                    check(node.url()),
                    node.url() + ": it does not accept our secret",
                    "--cluster-secret-file " + secretFile);
        }
    }

    @Test
    void http_in_place_of_https_is_found_and_the_other_way_round() {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node");
        try (LocalNode plain = LocalNode.inRealTime("cluster-secret-file=" + secretFile);
                LocalNode secured = LocalNode.inRealTime(
                        "cluster-secret-file=" + secretFile,
                        "tls.key-file=" + identity.key(),
                        "tls.certificates-file=" + identity.certificate())) {
            String https = "https://127.0.0.1:" + secured.port();
            assertProblem(check(secured.url()), "it answers https only", "--peers " + https);
            assertProblem(
                    check(plain.url().replace("http:", "https:")), "it speaks no TLS there", "--peers " + plain.url());
            assertProblem(check(https), "no CA that is trusted here", "tls.trusted-file: FILE");
        }
    }

    @Test
    void a_node_that_does_not_run_is_only_mentioned() {
        String closed = "http://127.0.0.1:" + Ports.free();
        assertThat(check(closed).run())
                .containsExactly(Finding.note(
                        "Nothing listens at " + closed + " now. Run this again once that node has started."));
    }
}
