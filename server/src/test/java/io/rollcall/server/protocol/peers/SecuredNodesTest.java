package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with an access file beside other nodes and Eureka servers. */
class SecuredNodesTest {

    private final VirtualTime time = new VirtualTime();

    @TempDir
    Path folder = Path.of(".");

    private final Map<String, String> secured = new TreeMap<>();

    @BeforeEach
    void writeAccessFile() {
        AccessList list = new AccessList(folder).add("shop", "register=SHOP").add("beside", "eureka");
        secured.put("access.file", list.path().toString());
    }

    private static void register(LocalNode node, String... headers) {

        node.send("POST", "/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1").json(), headers)
                .expect(204);
    }

    @Test
    void nodes_of_a_cluster_need_no_line_in_the_file() {
        secured.put("cluster-secret-file", RollcallProcess.secretFile(folder).toString());
        int port = Ports.free();
        Map<String, String> other = new TreeMap<>(secured);
        secured.putAll(Map.of("name", "a", "port", "" + port, "peers", "http://127.0.0.1:" + port));
        try (LocalNode a = LocalNode.with(secured).on(time).start()) {
            other.putAll(Map.of("name", "b", "peers", a.url()));
            try (LocalNode b = LocalNode.with(other).on(time).start()) {
                register(b, "Content-Type", "application/json", "Authorization", AccessList.basic("shop"));
                time.passUntil(() -> a.find("SHOP", "s-1") != null);
            }
            HttpAnswer refusal = a.send("POST", PeerHeaders.HELLO, "", "Authorization", AccessList.basic("shop"));
            assertThat(refusal.status()).isEqualTo(401);
            assertThat(refusal.json().path("title").asText()).isEqualTo("Not a peer");
        }
    }

    @Test
    void a_eureka_server_replicates_with_credentials_in_its_url() {
        try (LocalNode node = LocalNode.with(secured).on(time).start()) {
            String url = node.serviceUrl().replace("//", "//beside:" + AccessList.secret("beside") + "@");
            // To the secured node, this one is a Eureka server.
            try (LocalNode beside = LocalNode.with("eureka-peers=" + url, "eureka-peers-delay=20ms")
                    .on(time)
                    .start()) {
                register(beside, "Content-Type", "application/json");
                time.passUntil(() -> node.find("SHOP", "s-1") != null);
                assertThat(node.get("/eureka/apps").status()).isEqualTo(401);
            }
        }
    }

    @Test
    void a_single_node_on_loopback_takes_no_local_caller_for_a_peer() {
        try (LocalNode node = LocalNode.with(secured).on(time).start()) {
            node.send("POST", PeerHeaders.HELLO, "").expect(403);
            for (PeerRequest.Kind kind : PeerRequest.Kind.values()) {
                node.send("POST", HttpPeerTransport.path(kind), "").expect(403);
            }
            String batch = "/eureka/peerreplication/batch/";
            node.send("POST", batch, "{}").expect(401);
            node.send("POST", batch, "{}", "Authorization", AccessList.basic("shop"))
                    .expect(403);
        }
    }
}
