package io.rollcall.server.protocol.v1.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostsResourceTest {

    @AutoClose
    private final LocalNode node = new LocalNode();

    private static Instance on(int host, String app) {
        return Instance.of(app, "i-" + host, "web-" + host, "10.1.0." + host, new Port(80, true));
    }

    @Test
    void hosts_with_held_or_down_instances_come_first() {
        node.holdTen();
        node.register(on(2, "HELD").withStatus(InstanceStatus.DOWN));
        node.register(on(1, "HELD"));

        assertThat(node.json("/api/v1/hosts").path("hosts"))
                .map(host -> host.path("up") + " of " + host.path("instances"))
                .hasSize(12)
                .containsOnlyOnce("1 of 1")
                .endsWith("0 of 1", "1 of 1");
    }

    @ParameterizedTest(name = "the split ends {0} s after the undrain")
    @ValueSource(ints = {0, 870})
    void an_undrain_at_a_node_that_lacks_the_drain_ends_it_after_the_split(int seconds, @TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            InstanceKey shop = cluster.node("a").register(on(1, "SHOP"));
            cluster.passSecond();
            cluster.isolate(cluster.member("c"));
            cluster.node("a").override(shop, InstanceStatus.OUT_OF_SERVICE);
            cluster.time.pass(Duration.ofSeconds(30));

            CommandRun.at(cluster.node("c"), "undrain", "shop", "i-1").expect(0);
            for (int passed = 0; passed < seconds; passed += 30) {
                cluster.node("a").renew(shop);
                cluster.time.pass(Duration.ofSeconds(30));
            }
            cluster.heal();
            cluster.time.pass(Duration.ofSeconds(30));

            assertThat(cluster.nodes()).map(each -> each.stored(shop).status()).containsOnly(InstanceStatus.UP);
        }
    }
}
