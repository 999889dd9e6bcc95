package io.rollcall.spring.test;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.STARTING;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.spring.OwnRegistration;
import io.rollcall.spring.RollcallServiceRegistry;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ConfigurableApplicationContext;

/** What the registry shows of an application with the starter while that starts, runs and stops. */
@WithRollcall
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class RegistrationIT {
    private final TestRegistry registry;
    private final HttpTarget server;

    RegistrationIT(TestRegistry registry) {
        this.registry = registry;
        server = HttpTarget.of(URI.create(registry.url()).resolve("/").toString());
    }

    private void awaitOrders(InstanceStatus... statuses) {
        registry.await(
                "orders",
                instances -> instances.stream().map(Instance::status).toList().equals(List.of(statuses)));
    }

    /** Removes an entry that is still there, because an operator has taken the instance out of service. */
    private void removeOrders(String id) {
        server.delete("eureka/apps/ORDERS/" + id);
        awaitOrders();
    }

    /** @param ownDrain whether the entry is what the starter leaves if its process is killed while it drains */
    private Instance leaveOutOfService(String id, boolean ownDrain) {
        Instance killed =
                Instances.up("ORDERS", id).withMetadata(ownDrain ? Map.of("rollcall.stopping", "true") : Map.of());
        server.post("eureka/apps/ORDERS", InstanceBody.of(killed));
        server.put("eureka/apps/ORDERS/" + id + "/status?value=OUT_OF_SERVICE");
        return killed;
    }

    private void refreshMetadata(ConfigurableApplicationContext orders, String key, String value) {
        TestPropertyValues.of("spring.cloud.rollcall.instance.metadata." + key + "=" + value)
                .applyTo(orders);
        orders.publishEvent(new RefreshScopeRefreshedEvent());
        registry.await(
                "orders",
                instances -> instances.stream()
                        .anyMatch(instance -> value.equals(instance.metadata().get(key))));
    }

    @Test
    void the_registry_follows_the_life_of_an_application() {
        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                registry.url(),
                arguments -> awaitOrders(STARTING),
                // Has a history of its own.
                "spring.cloud.rollcall.instance.id=first")) {
            awaitOrders(UP);
            AvailabilityChangeEvent.publish(orders, ReadinessState.REFUSING_TRAFFIC);
            awaitOrders(OUT_OF_SERVICE);
            AvailabilityChangeEvent.publish(orders, ReadinessState.ACCEPTING_TRAFFIC);
            awaitOrders(UP);
            refreshMetadata(orders, "color", "blue");

            // As Spring does with the contexts of tests.
            orders.stop();
            awaitOrders();
            assertThat(server.json("api/v1/instances/ORDERS/first/history").findValuesAsText("says"))
                    .startsWith("registered", "changed from STARTING to UP")
                    .endsWith("was set to OUT_OF_SERVICE", "was deregistered");
            orders.start();
            awaitOrders(UP);
        }
        awaitOrders();
    }

    @Test
    void a_restart_ends_a_drain_of_the_application_and_not_of_an_operator() {
        try (ConfigurableApplicationContext orders =
                ExampleApplication.startOrders(registry.url(), "spring.cloud.rollcall.instance.id=killed")) {
            for (boolean ownDrain : new boolean[] {true, false}) {
                orders.stop();
                Instance killed = leaveOutOfService("killed", ownDrain);
                // The restart decides by what the application itself knows of the registry.
                RegistryClient client = orders.getBean(RegistryClient.class);
                Eventually.until(() -> client.directory()
                        .instance(killed.key())
                        .map(RegisteredInstance::instance)
                        .filter(known -> known.status() == OUT_OF_SERVICE)
                        .filter(known -> known.metadata().equals(killed.metadata()))
                        .isPresent());

                orders.start();
                // The registry learns of the metadata after the status.
                refreshMetadata(orders, "own-drain", String.valueOf(ownDrain));
                awaitOrders(ownDrain ? UP : OUT_OF_SERVICE);
            }
        }
        removeOrders("killed");
        assertThat(server.json("api/v1/instances/ORDERS/killed/history").findValuesAsText("event"))
                .containsOnlyOnce("STATUS_CLEARED");
    }

    @Test
    void an_instance_that_an_operator_took_out_is_still_out_after_a_clean_restart() {
        String id = "spring.cloud.rollcall.instance.id=taken-out";
        String status = "eureka/apps/ORDERS/taken-out/status?value=";
        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(registry.url(), id)) {
            awaitOrders(UP);
            server.put(status + "OUT_OF_SERVICE");
            // The stop decides by what the application itself knows of the registry.
            RegistryClient client = orders.getBean(RegistryClient.class);
            Eventually.until(() -> client.application("orders").isEmpty());
        }
        awaitOrders(OUT_OF_SERVICE);

        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(registry.url(), id)) {
            refreshMetadata(orders, "run", "second");
            awaitOrders(OUT_OF_SERVICE);
            server.delete(status + "UP");
            awaitOrders(UP);
            RegistryClient client = orders.getBean(RegistryClient.class);
            Eventually.until(() -> !client.application("orders").isEmpty());
        }
        awaitOrders();
    }

    @Test
    void without_look_ups_a_stop_keeps_only_the_drain_of_an_operator() {
        String[] settings = {"spring.cloud.rollcall.instance.id=no-look-up", "spring.cloud.rollcall.look-up=false"};
        String drain = "api/v1/instances/ORDERS/no-look-up/drain";
        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(registry.url(), settings)) {
            awaitOrders(UP);
            server.post(drain, "").expect(200);
            orders.stop();
            server.get("eureka/apps/ORDERS/no-look-up").expect(200);
        }

        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(registry.url(), settings)) {
            refreshMetadata(orders, "run", "second");
            awaitOrders(OUT_OF_SERVICE);
            server.delete("eureka/apps/ORDERS/no-look-up/status?value=UP").expect(200);
            awaitOrders(UP);
            orders.stop();
            awaitOrders();

            orders.start();
            awaitOrders(UP);
            orders.getBean(RollcallServiceRegistry.class)
                    .setStatus(orders.getBean(OwnRegistration.class), "OUT_OF_SERVICE");
            awaitOrders(OUT_OF_SERVICE);
        }
        awaitOrders();
    }

    /** The registry answers only after the start, and refuses the first request to end the drain. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_restart_without_a_registry_ends_its_own_drain_later(boolean ownDrain) {
        Instance killed = leaveOutOfService("alone-" + ownDrain, ownDrain);
        awaitOrders(OUT_OF_SERVICE);
        AtomicBoolean refused = new AtomicBoolean();
        TcpProxy.Tap refusingOnce = (connection, way, piece) -> {
            String text = new String(piece, StandardCharsets.ISO_8859_1);
            return text.matches("(?s)DELETE \\S+/status.*") && refused.compareAndSet(false, true)
                    ? text.replaceFirst("DELETE", "REFUSE").getBytes(StandardCharsets.ISO_8859_1)
                    : piece;
        };

        try (TcpProxy proxy = new TcpProxy(0, refusingOnce);
                ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                        "http://127.0.0.1:" + proxy.port() + "/eureka/",
                        "spring.cloud.rollcall.start-timeout=100ms",
                        "spring.cloud.rollcall.instance.id=" + killed.id())) {
            proxy.leadTo(URI.create(registry.url()).getPort());
            refreshMetadata(orders, "late", "yes");
            awaitOrders(ownDrain ? UP : OUT_OF_SERVICE);
            assertThat(refused.get()).isEqualTo(ownDrain);
        }
        removeOrders(killed.id());
    }

    @Test
    void a_refresh_changes_the_servers_and_the_id(CapturedOutput log) {
        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                "http://127.0.0.1:" + Ports.free() + "/eureka/", "spring.cloud.rollcall.start-timeout=0s")) {
            TestPropertyValues.of("spring.cloud.rollcall.servers=" + registry.url(), "spring.cloud.rollcall.order=1")
                    .applyTo(orders);
            refreshMetadata(orders, "moved", "yes");
            awaitOrders(UP);
            assertThat(log).contains("spring.cloud.rollcall.order has changed; restart");

            TestPropertyValues.of("spring.cloud.rollcall.instance.id=renamed").applyTo(orders);
            refreshMetadata(orders, "renamed", "yes");
            assertThat(registry.await("orders", instances -> instances.size() == 1))
                    .extracting(Instance::id, Instance::status)
                    .containsExactly(tuple("renamed", UP));
        }
        awaitOrders();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void beside_the_netflix_client_one_of_both_finds_the_config_server(boolean netflixEnabled) {
        try (ExampleInstance config = ExampleInstance.configServer(Map.of("greeting", "hello"))) {
            registry.register("configserver", config.port());
            try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                    registry.url(),
                    "spring.main.web-application-type=none",
                    "spring.config.import=configserver:",
                    "spring.cloud.config.discovery.enabled=true",
                    "eureka.client.enabled=" + netflixEnabled,
                    "eureka.client.register-with-eureka=false",
                    "eureka.client.service-url.defaultZone=" + registry.url())) {
                assertThat(orders.getEnvironment().getProperty("greeting")).isEqualTo("hello");
            }
        }
    }

    @Test
    void an_application_with_the_netflix_client_registers_once() {
        try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                registry.url(),
                "eureka.client.enabled=true",
                "eureka.client.service-url.defaultZone=" + registry.url())) {
            awaitOrders(UP);
            assertThat(orders.getBeansOfType(AutoServiceRegistration.class)).hasSize(1);
        }
        awaitOrders();
    }

    @Test
    void an_application_starts_and_stops_beside_a_registry_that_does_not_answer(CapturedOutput log) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                    "http://127.0.0.1:" + silent.getLocalPort() + "/eureka/",
                    "spring.cloud.rollcall.start-timeout=100ms",
                    // A stop that waits for the registry would outlast the test.
                    "spring.cloud.rollcall.request-timeout=1h",
                    "spring.lifecycle.timeout-per-shutdown-phase=1h");
            assertThat(log).contains("no registry responded within 100 ms");

            assertTimeoutPreemptively(Eventually.PATIENCE, orders::close);
        }
    }
}
