package io.rollcall.server.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.Freshness;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollcall's client library over real HTTP, with a Rollcall node and with a real Eureka server. */
abstract class RollcallClientContract extends ClientContract {
    private ClientSettings.Builder settings() {
        ClientSettings.Builder settings =
                ClientSettings.builder().server(serviceUrl).refreshInterval(Duration.ofMillis(500));
        server.setup().ifPresent(setup -> settings.trust(setup.trusted()));
        return settings;
    }

    private static Instance instance(String app, String id) {
        return Instance.of(app, id, "127.0.0.1", "127.0.0.1", new Port(8080, true))
                .withLease(new LeaseTerms(1, 90));
    }

    @Test
    void an_instance_registers_renews_changes_and_is_cancelled_by_close() {
        try (RegistryClient client = RegistryClient.start(
                settings().instance(instance("OWN-CART", "own-cart-1")).build())) {
            client.awaitReady(Eventually.PATIENCE);
            await().until(() -> answered("PUT", "apps/OWN-CART/own-cart-1\\?.*", 200) >= 2);

            client.changeStatus(InstanceStatus.DOWN, Eventually.PATIENCE);
            client.changeMetadata(Map.of("zone", "z1"), Eventually.PATIENCE);

            JsonNode shown = wire.json("apps/OWN-CART/own-cart-1").path("instance");
            assertThat(shown.path("status").asText()).isEqualTo("DOWN");
            assertThat(shown.at("/metadata/zone").asText()).isEqualTo("z1");
        }

        wire.get("apps/OWN-CART/own-cart-1").expect(404);
    }

    @Test
    void an_instance_that_the_server_lost_registers_again() {
        try (RegistryClient client = RegistryClient.start(
                settings().instance(instance("OWN-LOST", "own-lost-1")).build())) {
            client.awaitReady(Eventually.PATIENCE);
            int registrations = answered("POST", "apps/OWN-LOST", 204);

            wire.delete("apps/OWN-LOST/own-lost-1").expect(200);

            await().until(() -> answered("POST", "apps/OWN-LOST", 204) > registrations);
            await().until(() -> wire.get("apps/OWN-LOST/own-lost-1").status() == 200);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_client_on_demand_keeps_only_what_it_looks_up_and_knows_all_names(boolean watches) {
        String wanted = watches ? "OWN-PUSHED" : "OWN-POLLED";
        InstanceShapes.register(wire, "OWN-OTHER", "own-other-1");
        InstanceShapes.register(wire, wanted, "own-wanted-1");
        await().until(() -> wire.json("apps").findValuesAsText("name").contains(wanted));
        ClientSettings.Builder settings = settings().onDemand(Eventually.PATIENCE);
        try (RegistryClient client = RegistryClient.start((watches ? settings : settings.withoutWatch()).build())) {
            assertThat(client.applicationNames()).contains(wanted, "OWN-OTHER");
            assertThat(client.choose(wanted)).isPresent();
            assertThat(client.directory().applicationNames()).containsExactly(wanted);

            wire.delete("apps/" + wanted + "/own-wanted-1").expect(200);
            await().until(() -> client.choose(wanted).isEmpty()
                    && !client.applicationNames().contains(wanted));
        }
    }

    @Test
    void deltas_alone_report_new_changed_and_cancelled_instances() {
        List<List<Instance>> told = new CopyOnWriteArrayList<>();

        try (RegistryClient client =
                RegistryClient.start(settings().withoutWatch().build())) {
            client.awaitReady(Eventually.PATIENCE);
            client.listen("OWN-ORDERS", told::add);

            InstanceShapes.register(wire, "OWN-ORDERS", "own-o-1");
            await().until(() -> client.choose("OWN-ORDERS").isPresent());

            wire.put("apps/OWN-ORDERS/own-o-1/status?value=OUT_OF_SERVICE").expect(200);
            await().until(() -> client.choose("OWN-ORDERS").isEmpty());
            wire.delete("apps/OWN-ORDERS/own-o-1");
            await().until(() -> client.directory().application("OWN-ORDERS").isEmpty());
            await().until(() -> told.stream().anyMatch(instances -> instances.size() == 1));
        }

        assertThat(answered("GET", "apps/?", 200)).as("full fetches").isEqualTo(1);
        assertThat(answered("GET", "apps/delta", 200)).as("deltas").isPositive();
    }

    @Test
    void the_list_survives_an_outage_of_the_server_and_a_restart_of_the_client(@TempDir Path dir) {
        Path snapshot = dir.resolve("registry.snapshot");
        InstanceShapes.register(wire, "OWN-STOCK", "own-s-1");
        try (RegistryClient client =
                RegistryClient.start(settings().snapshot(snapshot).build())) {
            client.awaitReady(Eventually.PATIENCE);
            await().until(() -> client.choose("OWN-STOCK").isPresent());

            tap.close();

            await().until(() -> client.freshness().stale());
            assertThat(client.choose("OWN-STOCK")).isPresent();
            assertThat(client.freshness().age()).isPositive();
        }

        try (RegistryClient again =
                RegistryClient.start(settings().snapshot(snapshot).build())) {
            await().until(() -> again.choose("OWN-STOCK").isPresent());
            assertThat(again.freshness().source()).isEqualTo(Freshness.Source.DISK);
        }
    }
}
