package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.PatientEnvironment;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.server.protocol.peers.ClusterSecret;
import io.rollcall.server.protocol.peers.PeerGreeting;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerCheckTest {
    private static final String SECRET = "0123456789abcdef".repeat(2);

    /** Its clock stands still, so that no hello times out. */
    @AutoClose
    private final VirtualTime.VirtualLoop loop = new VirtualTime().loop("greetings");

    @AutoClose
    private final Environment environment = new PatientEnvironment(Environment.HttpTuning.DEFAULT);

    private final Path folder;
    private final Path secretFile;

    PeerCheckTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        secretFile = Files.writeString(folder.resolve("cluster-secret"), SECRET);
    }

    private PeerCheck check(String address) {
        return check(address, SECRET);
    }

    private PeerCheck check(String address, String secret) {
        return new PeerCheck(
                config("peers=" + address, "cluster-secret-file=" + secretFile),
                new PeerAddress(address),
                new PeerGreeting(
                        new PeerHttpClient(environment, loop, Optional.empty()),
                        ClusterSecret.of(secret),
                        "a",
                        new SecureRandom()));
    }

    @Test
    void a_node_with_another_secret_is_found() {
        try (LocalNode node = new LocalNode("cluster-secret-file=" + secretFile)) {
            assertNoProblem(check(node.url()));
            assertProblem(
                    check(node.url(), "another".repeat(5)),
                    node.url() + ": it does not accept our secret",
                    "--cluster-secret-file " + secretFile);
        }
    }

    @Test
    void a_node_without_a_cluster_is_blamed_and_not_the_secret_of_this_one() {
        try (LocalNode alone = new LocalNode()) {
            assertProblem(
                    check(alone.url()),
                    "takes part in no cluster",
                    "start the node at " + alone.url()
                            + " with peers and cluster-secret-file, or remove it from peers");
        }
    }

    @Test
    void http_in_place_of_https_is_found_and_the_other_way_round() {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node");
        try (LocalNode plain = new LocalNode("cluster-secret-file=" + secretFile);
                LocalNode secured = new LocalNode(
                        "cluster-secret-file=" + secretFile,
                        "tls.key-file=" + identity.key(),
                        "tls.certificates-file=" + identity.certificate())) {
            String https = "https://127.0.0.1:" + secured.port();
            assertProblem(check(secured.url()), "it serves https only", "--peers " + https);
            assertProblem(
                    check(plain.url().replace("http:", "https:")), "it speaks no TLS there", "--peers " + plain.url());
            assertProblem(check(https), "no CA that is trusted here", "tls.trusted-file: FILE");
        }
    }

    @Test
    void a_node_that_does_not_run_is_only_mentioned() {
        String closed = "http://127.0.0.1:" + Ports.refusing();
        assertThat(check(closed).run())
                .containsExactly(Finding.note(
                        "Nothing listens at " + closed + " now. Run this again once that node has started."));
    }

    @Test
    void a_hung_peer_does_not_delay_the_question_to_the_next() {
        Set<PeerAddress> peers = new TreeSet<>(List.of(new PeerAddress("http://a:1"), new PeerAddress("http://b:1")));
        AtomicInteger asked = new AtomicInteger();

        List<String> answers = Doctor.askAtOnce(peers, environment, peer -> {
            asked.incrementAndGet();
            Eventually.until("both peers are asked", () -> asked.get() == 2);
            return List.of(peer.address());
        });

        assertThat(answers).containsExactly("http://a:1", "http://b:1");
    }
}
