package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderPeersTest {
    private static final String REMEDY = "upgrade all nodes to 82508503 first, or stop all nodes";

    private volatile String history = "";

    private final SigningPeer peer = new SigningPeer(
            ClusterSecret.of(Sender.SECRET),
            (kind, message) -> PeerCodec.encode(
                    new NodeId("old", 1),
                    0,
                    kind == PeerRequest.Kind.INQUIRY
                            ? new PeerAnswer.Insight(history)
                            : new PeerAnswer.Declined("a mock")));

    @AutoClose("stop")
    private final WireMockServer server = new WireMockServer(TlsMock.options().extensions(peer));

    @AutoClose
    private final CapturedLog log = new CapturedLog("io.rollcall");

    @TempDir
    Path folder = Path.of(".");

    private LocalNode startWithPeerThatOmits(String... headers) {
        peer.omittedHeaders = Set.of(headers);
        server.start();
        return new LocalNode(
                "peers=http://127.0.0.1:" + server.port(),
                "sync.timeout=2s",
                "cluster-secret-file=" + RollcallProcess.secretFile(folder));
    }

    @Test
    void a_node_names_the_remedy_and_is_not_ready_until_its_older_peer_stops() {
        try (LocalNode node = startWithPeerThatOmits(PeerHeaders.RELEASE, PeerHeaders.VALUES)) {
            node.pass(Duration.ofSeconds(25));

            assertThat(node.get("/health/ready").expect(503).json().toString()).contains(REMEDY);
            assertThat(log.linesWith(REMEDY)).anyMatch(line -> line.startsWith("WARN"));
            assertThat(peer.messages).isEmpty();
            node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s")).expectProblem(503, "older release");

            server.stop();
            node.time.passUntil("the node starts alone", node.replica::isSynced);
            node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s")).expect(204);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "{}, 0"})
    void a_node_warns_of_a_peer_that_does_not_know_the_question_for_a_history(String answer, int warnings) {
        history = answer;

        try (LocalNode node = startWithPeerThatOmits(PeerHeaders.RELEASE)) {
            node.pass(Duration.ofSeconds(12));

            assertThat(peer.messages).anyMatch(message -> message.kind() == PeerRequest.Kind.INQUIRY);
            assertThat(log.linesWith(REMEDY)).hasSize(warnings);
        }
    }
}
