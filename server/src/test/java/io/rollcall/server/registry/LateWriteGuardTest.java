package io.rollcall.server.registry;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.Pauses;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateWriteGuardTest {
    private static final Instance OLD = LocalNode.instance("SHOP", "shop-1").withLastDirtyTimestamp(1_000);
    private static final Instance NEW = OLD.withLastDirtyTimestamp(1_001);
    private static final String CANCEL = "DELETE /eureka/apps/SHOP/shop-1";
    private static final String OVERRIDE = "PUT /eureka/apps/SHOP/shop-1/status?value=DOWN";
    private static final List<String> WRITES = List.of(
            CANCEL,
            OVERRIDE,
            "DELETE /eureka/apps/SHOP/shop-1/status?value=DOWN",
            "DELETE /api/v1/instances/SHOP/shop-1",
            "POST /api/v1/instances/SHOP/shop-1/drain",
            "PUT /api/v1/instances/SHOP/shop-1/override?status=DOWN",
            "DELETE /api/v1/instances/SHOP/shop-1/override");

    @AutoClose
    private final LocalNode node = new LocalNode();

    private static HttpAnswer send(LocalNode to, String line, Object timestamp) {
        String[] parts = line.split(" ", 2);
        return to.send(parts[0], parts[1], "", "Rollcall-Registration", timestamp.toString());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void only_the_writes_of_an_earlier_process_are_refused(boolean isPersistent) {
        var key = isPersistent ? node.persist(NEW) : node.register(NEW);

        WRITES.forEach(write -> send(node, write, 1_000).expect(412));

        assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.UP);
        assertThat(node.get("/metrics").text()).contains("registry_late_writes_total{reason=\"outdated\"} 7");
        send(node, OVERRIDE, 1_001).expect(200);
        send(node, CANCEL, 1_002).expect(200);
        send(node, CANCEL, 1_002).expect(404);
    }

    @Test
    void a_malformed_timestamp_changes_nothing() {
        node.register(NEW);
        for (String write : WRITES) {
            assertThat(send(node, write, "soon").expect(400).text()).contains("Rollcall-Registration must be");
        }
        assertThat(node.stored(NEW.key()).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void a_starting_node_refuses_a_write_that_names_a_registration() {
        node.register(OLD);
        node.state.mayBeRead(false);
        send(node, CANCEL, 1_000).expect(412);
        assertThat(node.get("/metrics").text()).contains("registry_late_writes_total{reason=\"unverified\"} 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_node_that_has_missed_the_new_process_leaves_it_in_service(boolean isPaused, @TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            LocalNode a = cluster.node("a");
            a.register(OLD);
            cluster.passSecond();
            cluster.isolate(cluster.member("a"));
            if (isPaused) {
                cluster.member("a").pause();
            }
            cluster.node("b").register(NEW);
            cluster.time.pass(Duration.ofSeconds(20));
            if (isPaused) {
                cluster.member("a").wake();
            }

            send(a, OVERRIDE, 1_000).expect(412);
            cluster.heal();
            for (int second = 0; second < Pauses.RECOVERY.toSeconds(); second++) {
                cluster.passSecond();
                send(a, OVERRIDE, 1_000).expect(412);
            }

            assertThat(cluster.node("b").stored(NEW.key()).status()).isEqualTo(InstanceStatus.UP);
            send(a, OVERRIDE, 1_001).expect(200);
        }
    }

    @Test
    void the_java_client_changes_its_instance_although_the_stored_timestamp_is_ahead_of_its_clock() {
        ClientSettings settings = ClientSettings.builder()
                .server(node.serviceUrl())
                .requestTimeout(PATIENCE)
                .withoutLookUp()
                .build();
        try (RegistryClient client = RegistryClient.start(settings)) {
            client.register(OLD, PATIENCE);
            client.overrideStatusAsync(InstanceStatus.DOWN)
                    .toCompletableFuture()
                    .join();
            assertThat(node.registry.lateWrites().outdated()).isZero();
            long ahead = node.stored(OLD.key()).encoded().lastDirtyTimestamp() + 60_000;
            node.registry.apply(
                    new Change.ClearStatus(OLD.key(), InstanceStatus.UP, OptionalLong.of(ahead)), Caller.NODE);

            client.overrideStatusAsync(InstanceStatus.DOWN)
                    .toCompletableFuture()
                    .join();
            assertThat(node.stored(OLD.key()).status()).isEqualTo(InstanceStatus.DOWN);
            client.deregister(PATIENCE);

            assertThat(node.find("SHOP", "shop-1")).isNull();
            assertThat(node.registry.lateWrites().outdated()).isEqualTo(2);
        }
    }
}
