package io.rollcall.server.registry.restart;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that starts without a last list, and reaches no peer. */
class NewDiskTest {
    @AutoClose
    private final VirtualCluster cluster;

    private final VirtualNode b;

    NewDiskTest(@TempDir Path folder) {
        cluster = new VirtualCluster(folder, 2).set("consul.enabled=true").start();
        cluster.node("a").register("ORDERS", "at-a");
        cluster.passSecond();
        b = cluster.member("b");
        b.stop();
        cluster.isolate(b);
    }

    private LocalNode startBeyondSyncTimeout() {
        LocalNode node = b.start();
        cluster.time.pass(ofSeconds(20));
        return node;
    }

    private static List<String> ids(LocalNode node) {
        return node.json("/eureka/apps").findValuesAsText("instanceId");
    }

    @ParameterizedTest
    @ValueSource(strings = {"remember=true", "remember=false"})
    void it_refuses_lists_until_it_has_the_instances_of_a_peer(String setting) {
        b.set(setting).replaceDisk();
        LocalNode node = startBeyondSyncTimeout();

        List.of("/eureka/apps", "/eureka/apps/delta", "/eureka/apps/ORDERS", "/api/v1/applications")
                .forEach(path -> node.getJson(path).expect(503));

        cluster.heal();
        cluster.time.passUntil(node.node::mayBeRead);
        assertThat(ids(node)).containsExactly("at-a");
    }

    @Test
    void it_is_ready_for_registrations_and_lists_them_after_the_grace() {
        b.replaceDisk();
        LocalNode node = startBeyondSyncTimeout();

        assertThat(node.get("/health/ready").expect(200).text()).contains("rejects reads while its clients register");
        node.put("/eureka/apps/ORDERS/at-a").expect(404);
        cluster.time.pass(ofSeconds(70));
        node.register("ORDERS", "at-b");
        node.getJson("/eureka/apps").expect(503);

        cluster.time.pass(ofSeconds(20));
        assertThat(ids(node)).containsExactly("at-b");
        node.get("/v1/health/service/unknown").expect(503);
    }

    @Test
    void a_node_with_its_list_does_not_wait() {
        assertThat(ids(startBeyondSyncTimeout())).containsExactly("at-a");
    }
}
