package io.rollcall.server.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.wire.Releases;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterCommandTest {
    @TempDir
    Path folder = Path.of(".");

    private LocalNode start(String name, int port, int peer) {
        return LocalNode.inRealTime(
                "name=" + name,
                "port=" + port,
                "peers=http://127.0.0.1:" + peer,
                "sync.timeout=100ms",
                "cluster-secret-file=" + RollcallProcess.secretFile(folder));
    }

    private static String cluster(LocalNode node) {
        return CommandRun.of("cluster", "--at", node.url()).expect(0).out();
    }

    private static void assertOnlyTheHomeKnowsTheRenewals(LocalNode home, LocalNode other) {
        home.register(Instances.up("SHOP", "s-1"));
        Eventually.until("the other node lists it", () -> other.find("SHOP", "s-1") != null);

        assertThat(instance("get", home)).contains("lease       last heartbeat ");
        assertThat(instance("get", other))
                .containsPattern("lease       kept by node a, which listed it [0-9]+ s ago\n");
        assertThat(instance("why", other))
                .containsPattern("ago[.] Node a keeps its lease, and listed it [0-9]+ s ago[.]\n");
        assertThat(CommandRun.of("ls", "SHOP", "--at", other.url()).out()).endsWith("at node a\n");
        assertThat(instance("cancel", other)).contains("If its client runs, it will come back within 30 s");
    }

    private static String instance(String command, LocalNode node) {
        return CommandRun.of(command, "SHOP", "s-1", "--at", node.url()).out();
    }

    @Test
    void a_single_node_has_no_problem() {
        try (LocalNode node = new LocalNode("name=a")) {
            assertThat(cluster(node).lines())
                    .containsExactly(
                            "One node: the setting 'peers' names no other.",
                            "",
                            "NODE  HOME OF      LAST CONTACT  STATE",
                            "a     0 instances  now           the node that you asked",
                            "",
                            "Release " + Releases.CURRENT + ": a",
                            "",
                            "No problem is known.");
            assertThat(CommandRun.at(node, "cluster", "--json").out())
                    .startsWith("{")
                    .contains("\"node\" : \"a\"");
        }
    }

    @Test
    @Tag("system")
    void nodes_are_listed_with_their_links_and_a_missing_one_with_the_setting_to_look_at() {
        int port = Ports.free();
        try (LocalNode b = start("b", 0, port)) {
            Eventually.asserted(() -> assertThat(cluster(b))
                    .contains(
                            "- http://127.0.0.1:" + port + " does not respond to node b: cannot connect",
                            "Look at the setting 'peers' of node b")
                    .containsPattern("(?m)^http://127.0.0.1:" + port + " +[?] +down$"));
            try (LocalNode a = start("a", port, b.port())) {
                Eventually.asserted(() -> assertThat(cluster(a))
                        .containsPattern("(?m)^b +0 instances +[0-9]+ s ago +up to date$")
                        .containsPattern("(?m)^http://127.0.0.1:" + b.port() + " +b +up$")
                        .contains("The other nodes list a copy", "No problem is known."));
                assertOnlyTheHomeKnowsTheRenewals(a, b);
            }
        }
    }

    @Test
    void a_node_without_a_link_is_not_a_peer() {
        try (VirtualCluster nodes = new VirtualCluster(folder, 3)) {
            nodes.member("a").set("peers=" + nodes.member("b").url());
            nodes.members().forEach(VirtualNode::start);
            nodes.time.pass(Duration.ofSeconds(20));
            assertThat(cluster(nodes.node("a")))
                    .containsPattern("(?m)^b .* up to date$")
                    .containsPattern("(?m)^c .* not a peer$");
        }
    }
}
