package io.rollcall.server.registry.pods;

import static io.rollcall.server.registry.pods.Deployment.alerts;
import static io.rollcall.server.registry.pods.Deployment.machine;
import static io.rollcall.server.registry.pods.Deployment.unready;
import static io.rollcall.server.registry.pods.Deployment.verdict;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Destination;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualNode.Link;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods across restarts, peers and regions. */
class PodsInClusterTest {
    private final Path folder;

    @AutoClose
    private final Deployment orders;

    PodsInClusterTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        orders = new Deployment(folder);
    }

    private VirtualCluster start(int nodes) {
        VirtualCluster cluster = new VirtualCluster(folder, nodes).set(orders.api.setting(), "fallback=public=+pods");
        (nodes == 1 ? cluster.set("remember=true", "peers=") : cluster).start();
        orders.set(cluster.node("a"));
        return cluster;
    }

    private static LocalNode startAgain(VirtualNode member) {
        LocalNode node = member.start();
        node.pass(Duration.ofSeconds(8));
        return node;
    }

    @Test
    void a_restart_remembers_which_pods_were_ready_and_assumes_a_failure_without_its_disk() {
        try (VirtualCluster cluster = start(1)) {
            VirtualNode a = cluster.member("a");
            orders.set(a.local(), pod(1), unready(2));
            a.kill();
            orders.api.setPods(unready(1), unready(2));
            assertThat(verdict(startAgain(a))).isEqualTo("UNAVAILABLE: 0 of 2 up, 1 down, 1 starting");
            a.stop();
            a.replaceDisk();
            assertThat(verdict(startAgain(a))).isEqualTo("UNAVAILABLE: 0 of 2 up, 2 down");
            assertThat(alerts(a.local())).containsExactly("public unavailable");
        }
    }

    @Test
    void a_peer_passes_on_which_pods_were_ready() {
        try (VirtualCluster cluster = start(2)) {
            VirtualNode b = cluster.member("b");
            b.stop();
            orders.set(cluster.node("a"), pod(1));
            orders.set(cluster.node("a"), unready(1), unready(2));
            b.linkToRemotes(Link.CUT);
            assertThat(verdict(startAgain(b))).isEqualTo("UNAVAILABLE: 0 of 2 up, 1 down, 1 starting");
        }
    }

    @Test
    void nodes_that_poll_at_different_moments_agree_and_why_shows_each_change_once() {
        try (VirtualCluster cluster = start(2)) {
            LocalNode a = cluster.node("a");
            orders.set(a, pod(1));
            cluster.member("b").kill();
            a.pass(Duration.ofSeconds(3));
            LocalNode b = startAgain(cluster.member("b"));
            orders.api.setPods(unready(1));
            cluster.time.passUntil(() -> !verdict(a).equals(verdict(b)));
            a.pass(Duration.ofSeconds(70));
            assertThat(List.of(verdict(a), verdict(b))).containsOnly("UNAVAILABLE: 0 of 1 up, 1 down");
            assertThat(CommandRun.of("why", "orders", "--at", a.url() + "," + b.url(), "--json")
                            .json()
                            .path("events")
                            .findValuesAsText("says"))
                    .containsOnlyOnce("is not ready in Kubernetes");

            orders.set(a);
            cluster.member("b").kill();
            assertThat(alerts(startAgain(cluster.member("b")))).containsExactly("public unavailable");
        }
    }

    private static List<String> ids(LocalNode node) {
        return node.json("/eureka/apps").findValuesAsText("instanceId");
    }

    private static LocalNode readerOf(LocalNode other) {
        LocalNode reader = new LocalNode(
                "remotes=other=" + other.url(), "fallback=public=+other", "fallback-except-persistent=false");
        Eventually.asserted(() -> {
            reader.pass(Duration.ofSeconds(1));
            assertThat(reader.json("/api/v1/cluster")
                            .at("/remotes/0/readMillisAgo")
                            .isNumber())
                    .isTrue();
        });
        reader.pass(Duration.ofSeconds(1));
        return reader;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_shared_pods_reach_the_next_region_and_none_goes_further(boolean isShared) {
        try (LocalNode east = new LocalNode(orders.api.setting() + " shared=" + isShared, "fallback=public=+pods")) {
            orders.set(east, pod(1));
            east.persist(machine("vm", "10.0.0.1"));
            try (LocalNode west = readerOf(east);
                    LocalNode north = readerOf(west)) {
                assertThat(ids(west)).isEqualTo(isShared ? List.of("pod-1", "vm") : List.of("vm"));
                assertThat(ids(north)).isEmpty();
            }
            assertThat(CommandRun.of("import", "--dry-run", "--from", east.url())
                            .out())
                    .contains("vm")
                    .doesNotContain("pod-1");
            assertThat(east.registry.size()).isOne();
        }
    }

    @Test
    void a_registration_loses_the_mark_of_a_pod() {
        try (LocalNode node = new LocalNode()) {
            Map<String, String> mark = Map.of(Destination.KUBERNETES, "pods");
            node.register(machine("one", "10.0.0.1").withMetadata(mark));
            node.persist(machine("two", "10.0.0.2").withMetadata(mark));
            node.put("/eureka/apps/ORDERS/one/metadata?rollcall.kubernetes=pods")
                    .expect(400);
            assertThat(node.getJson("/eureka/apps").text())
                    .contains("10.0.0.1", "10.0.0.2")
                    .doesNotContain(Destination.KUBERNETES);
        }
    }
}
