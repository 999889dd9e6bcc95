package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderPeersTest {
    private static final String REMEDY = "upgrade all nodes to release 8 first, or stop all nodes";

    private final SigningPeer peer = new SigningPeer(
            ClusterSecret.of(Sender.SECRET),
            (kind, message) -> PeerCodec.encode(new NodeId("old", 1), 0, new PeerAnswer.Declined("a mock")));

    @AutoClose("stop")
    private final WireMockServer server = new WireMockServer(TlsMock.options().extensions(peer));

    @AutoClose
    private final CapturedLog log = new CapturedLog("io.rollcall");

    @TempDir
    Path folder = Path.of(".");

    private LocalNode startWithPeerOf(@Nullable Integer release) {
        peer.restartWith(release);
        server.start();
        return new LocalNode(
                "peers=http://127.0.0.1:" + server.port(),
                "sync.timeout=2s",
                "cluster-secret-file=" + RollcallProcess.secretFile(folder));
    }

    @ParameterizedTest
    @CsvSource({"7, it runs release 7", ", it runs release 5 or earlier"})
    void a_node_names_the_remedy_and_is_not_ready_until_its_older_peer_stops(@Nullable Integer release, String reason) {
        try (LocalNode node = startWithPeerOf(release)) {
            node.pass(Duration.ofSeconds(25));

            assertThat(node.get("/health/ready").expect(503).json().toString()).contains(REMEDY);
            assertThat(log.linesWith(REMEDY)).anyMatch(line -> line.startsWith("WARN"));
            assertThat(peer.messages).isEmpty();
            for (String command : List.of("cluster", "doctor")) {
                assertThat(CommandRun.at(node, command).out())
                        .contains("rejects http://127.0.0.1:" + server.port() + ", because " + reason + ": " + REMEDY);
            }
            node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s")).expectProblem(503, "older release");

            server.stop();
            node.time.passUntil("the node starts alone", node.replica::isSynced);
            node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s")).expect(204);
        }
    }

    @Test
    void the_first_request_after_an_upgrade_or_a_rollback_is_encoded_for_the_new_process() {
        server.start();
        try (Sender sender = new Sender()) {
            for (int release : List.of(8, 9, 10, 8)) {
                peer.restartWith(release);
                assertThat(Sender.await(sender.begin(
                                Sender.at(server.port()), PeerRequest.Kind.BATCH, known -> new byte[] {(byte) known})))
                        .isInstanceOf(PeerReply.Answered.class);
            }
        }
        assertThat(peer.messages)
                .extracting(message -> (int) message.bytes()[0])
                .containsExactly(8, 9, 10, 8);
    }
}
