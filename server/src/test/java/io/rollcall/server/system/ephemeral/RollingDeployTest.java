package io.rollcall.server.system.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Drained;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.process.ClusterNetwork;
import io.rollcall.server.process.ProxyNetwork;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the instances of a service one after the other while callers use it. Replication between the three nodes is
 * delayed by more than the time that an instance keeps serving. Callers that watch another node therefore learn of a
 * drain too late, unless the instance waits for the answer to its drain request.
 */
@Tag("system")
class RollingDeployTest {
    private static final Duration BETWEEN_NODES = Duration.ofMillis(1_200);
    /** Time for a caller to receive an event and finish its call; much shorter than the delay between nodes. */
    private static final Duration GRACE = Duration.ofMillis(600);

    private static final int INSTANCES = 2;
    private static final Duration WAIT = Duration.ofSeconds(15);

    private static final List<LocalNode> nodes = new ArrayList<>();
    private static final List<String> servers = new ArrayList<>();
    private static ProxyNetwork network;

    @BeforeAll
    static void start(@TempDir Path folder) {
        network = new ProxyNetwork();
        Path secret = RollcallProcess.secretFile(folder);
        for (String name : ClusterNetwork.NODES) {
            String peers = String.join(
                    ",",
                    ClusterNetwork.NODES.stream()
                            .filter(other -> !other.equals(name))
                            .map(other -> network.peer(name, other))
                            .toList());

            LocalNode node = LocalNode.inRealTime(
                    "name=" + name,
                    "port=" + network.port(name),
                    "peers=" + peers,
                    "cluster-secret-file=" + secret,
                    "data-dir=" + folder);
            nodes.add(node);
            servers.add(node.serviceUrl());
        }
        network.delay(BETWEEN_NODES);
    }

    @AfterAll
    static void stop() {
        nodes.forEach(LocalNode::close);
        network.close();
    }

    /**
     * Stops each instance after {@code leave}, starts its successor, and waits until all callers know the successor.
     * Returns the failed calls.
     */
    private static List<String> deploy(String app, Consumer<DeployedShop> leave) {
        Deque<DeployedShop> running = new ArrayDeque<>();
        List<DeployedShop> successors = new ArrayList<>();
        for (int i = 0; i < INSTANCES; i++) {
            running.add(new DeployedShop(app, app + "-" + i, servers));
        }
        try (ShopCallers callers = new ShopCallers(app, servers)) {
            callers.awaitKnown(INSTANCES);
            for (int i = 0; i < INSTANCES; i++) {
                DeployedShop old = running.remove();
                leave.accept(old);
                Eventually.pass(GRACE);
                callers.awaitCallsUnderWay();
                old.close();
                DeployedShop successor = new DeployedShop(app, app + "-new-" + i, servers);
                running.add(successor);
                successors.add(successor);
                callers.awaitKnown(INSTANCES);
            }
            long calls = callers.calls();
            Eventually.until(
                    "the successors are called",
                    () -> callers.calls() > calls + 50
                            && successors.stream().allMatch(successor -> successor.calls() > 0));
            return List.copyOf(callers.failures());
        } finally {
            running.forEach(DeployedShop::close);
        }
    }

    @Test
    void an_instance_that_waits_for_its_drain_stops_without_a_failed_call() {
        List<Drained> answers = new ArrayList<>();

        List<String> failures = deploy("DRAINED", shop -> {
            answers.add(shop.client.drain(WAIT));
            shop.client.close();
        });

        assertThat(failures).isEmpty();
        assertThat(answers).hasSize(INSTANCES).allSatisfy(answer -> {
            assertThat(answer.complete()).isTrue();
            assertThat(answer.watchers()).isEqualTo(ClusterNetwork.NODES.size());
            assertThat(answer.nodes()).isEqualTo(ClusterNetwork.NODES.size());
        });
    }

    @Test
    void an_instance_that_does_not_wait_for_its_drain_causes_failed_calls() {
        List<String> failures = deploy("IMPATIENT", shop -> {
            CompletableFuture<Drained> unused = shop.client.drainAsync(WAIT).toCompletableFuture();
        });

        assertThat(failures).isNotEmpty();
    }

    @Test
    void an_instance_that_only_cancels_causes_failed_calls() {
        assertThat(deploy("CANCELLED", shop -> shop.client.close())).isNotEmpty();
    }

    @Test
    void a_drain_is_incomplete_while_a_node_does_not_answer() {
        try (DeployedShop shop = new DeployedShop("UNHEARD", "unheard-0", servers.subList(0, 1))) {
            network.isolate("c");
            try {
                Eventually.asserted(() -> {
                    Drained drained = shop.client.drain(BETWEEN_NODES.multipliedBy(2));
                    assertThat(drained.complete()).isFalse();
                    assertThat(drained.nodes()).isEqualTo(2);
                });
                // By now, no node tries to reach it any more.
                Eventually.pass(Duration.ofSeconds(3));
                assertThat(shop.client.drain(BETWEEN_NODES.multipliedBy(2)).complete())
                        .isFalse();
            } finally {
                network.heal();
                network.delay(BETWEEN_NODES);
            }
            assertThat(shop.client.drain(WAIT).complete()).isTrue();
        }
    }

    @Test
    void an_instance_that_stays_is_called_again() {
        try (DeployedShop shop = new DeployedShop("STAYS", "stays-0", servers);
                ShopCallers callers = new ShopCallers("STAYS", servers)) {
            assertThat(shop.client.drain(WAIT).complete()).isTrue();
            callers.awaitKnown(0);
            callers.awaitCallsUnderWay();
            int calls = shop.calls();

            shop.client.undrain(WAIT);

            callers.awaitKnown(1);
            Eventually.until(() -> shop.calls() > calls + 10);
            for (LocalNode node : nodes) {
                assertThat(node.node.registry().get(shop.key()))
                        .isNotNull()
                        .extracting(LiveInstance::overriddenStatus)
                        .isEqualTo(InstanceStatus.UNKNOWN);
            }
        }
    }
}
