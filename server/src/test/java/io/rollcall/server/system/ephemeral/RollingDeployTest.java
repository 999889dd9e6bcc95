package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Drained;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops instances of a service while callers use it. Each caller watches one of three nodes. The callers at other nodes
 * learn of a stop too late, unless the instance waits for the answer to its drain request.
 */
@Tag("system")
class RollingDeployTest {
    /** The proxy delays head and body of a request separately. Twice this must be far below a node's time-out of 2 s. */
    private static final Duration BETWEEN_NODES = Duration.ofMillis(200);

    private static final Duration SHORT_WAIT = Duration.ofSeconds(1);
    private static final Duration WAIT = Duration.ofMinutes(1);

    private final List<LocalNode> nodes = new ArrayList<>();
    private final List<String> servers = new ArrayList<>();
    private ProxyNetwork network;

    @BeforeEach
    void start(@TempDir Path folder) {
        network = new ProxyNetwork();
        for (String name : ClusterNetwork.NODES) {
            String peers = ClusterNetwork.NODES.stream()
                    .filter(other -> !other.equals(name))
                    .map(other -> network.peer(name, other))
                    .collect(Collectors.joining(","));
            LocalNode node = LocalNode.inRealTime(
                    "name=" + name,
                    "port=" + network.port(name),
                    "peers=" + peers,
                    "cluster-secret-file=" + RollcallProcess.secretFile(folder),
                    "data-dir=" + folder);
            nodes.add(node);
            servers.add(node.serviceUrl());
        }
        awaitConnected();
        network.delay(BETWEEN_NODES);
    }

    @AfterEach
    void stop() {
        nodes.forEach(LocalNode::close);
        network.close();
    }

    private void awaitConnected() {
        Eventually.asserted(() -> assertThat(nodes).allSatisfy(node -> {
            node.get("/health/ready").expect(200);
            assertThat(isWhole(node)).isTrue();
        }));
    }

    private static boolean isWhole(LocalNode node) {
        return node.json("/api/v1/cluster").at("/mesh/whole").asBoolean();
    }

    private void assertOverrideEverywhere(DeployedShop shop, InstanceStatus override) {
        assertThat(nodes)
                .extracting(node -> node.stored(shop.key()).overriddenStatus())
                .containsOnly(override);
    }

    @Test
    void an_instance_that_waits_for_its_drain_stops_without_a_failed_call() {
        try (DeployedShop first = new DeployedShop("DRAINED", "old-1", servers);
                DeployedShop second = new DeployedShop("DRAINED", "old-2", servers);
                ShopCallers callers = new ShopCallers("DRAINED", servers);
                DeployedShop firstSuccessor = replace(first, "new-1", callers);
                DeployedShop secondSuccessor = replace(second, "new-2", callers)) {
            long calls = callers.calls();
            Eventually.until(
                    "the successors are called",
                    () -> callers.calls() > calls + 50 && firstSuccessor.calls() > 0 && secondSuccessor.calls() > 0);
            assertThat(callers.failures()).isEmpty();
        }
    }

    /** Drains and stops one of two instances, and starts its successor. */
    private DeployedShop replace(DeployedShop old, String id, ShopCallers callers) {
        callers.awaitKnown(2, 2, 2);

        Drained drained = old.client.drain(WAIT);

        assertOverrideEverywhere(old, InstanceStatus.OUT_OF_SERVICE);
        assertThat(drained.complete()).isTrue();
        assertThat(drained.watchers()).isEqualTo(3);
        assertThat(drained.nodes()).isEqualTo(3);

        callers.awaitCallsUnderWay();
        old.close();
        return new DeployedShop(old.key().app(), id, servers);
    }

    @Test
    void an_instance_that_does_not_wait_for_its_drain_causes_failed_calls() {
        assertCallsFail("IMPATIENT", client -> {
            CompletionStage<Drained> _ = client.drainAsync(SHORT_WAIT);
        });
    }

    @Test
    void an_instance_that_only_cancels_causes_failed_calls() {
        assertCallsFail("CANCELLED", RegistryClient::close);
    }

    /** Stops an instance when its own node knows that it leaves, and the change is still on its way to the others. */
    private void assertCallsFail(String app, Consumer<RegistryClient> leave) {
        try (DeployedShop shop = new DeployedShop(app, "leaves", servers.subList(0, 1));
                ShopCallers callers = new ShopCallers(app, servers)) {
            network.isolate("a");
            leave.accept(shop.client);
            callers.awaitKnown(0, 1, 1);

            shop.stopServing();

            Eventually.asserted(
                    () -> assertThat(callers.failures()).anyMatch(call -> call.startsWith(shop.key() + ":")));
        }
    }

    @Test
    void a_drain_is_incomplete_while_a_node_does_not_answer() {
        try (DeployedShop shop = new DeployedShop("UNHEARD", "unheard-0", servers.subList(0, 1))) {
            network.isolate("c");
            Eventually.asserted(() -> {
                Drained drained = shop.client.drain(SHORT_WAIT);
                assertThat(drained.complete()).isFalse();
                assertThat(drained.nodes()).isEqualTo(2);
            });
            Eventually.until("node a no longer asks node c", () -> !isWhole(nodes.get(0)));
            assertThat(shop.client.drain(SHORT_WAIT).complete()).isFalse();

            network.heal();

            assertThat(shop.client.drain(WAIT).complete()).isTrue();
        }
    }

    @Test
    void an_instance_that_stays_is_called_again() {
        try (DeployedShop shop = new DeployedShop("STAYS", "stays-0", servers);
                ShopCallers callers = new ShopCallers("STAYS", servers)) {
            assertThat(shop.client.drain(WAIT).complete()).isTrue();
            callers.awaitKnown(0, 0, 0);
            callers.awaitCallsUnderWay();
            int calls = shop.calls();

            shop.client.undrain(WAIT);

            callers.awaitKnown(1, 1, 1);
            Eventually.until(() -> shop.calls() > calls + 10);
            assertOverrideEverywhere(shop, InstanceStatus.UNKNOWN);
        }
    }
}
