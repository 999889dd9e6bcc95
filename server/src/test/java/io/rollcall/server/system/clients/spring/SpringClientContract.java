package io.rollcall.server.system.clients.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.Wiretap.Exchange;
import io.rollcall.server.system.clients.ClientContract;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.server.system.clients.spring.SpringClient.Transport;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The behaviour of a server towards Spring Cloud's client, which parses answers most strictly.
 */
abstract class SpringClientContract extends ClientContract {
    private SpringClient start(String app, Transport transport) {
        return SpringClient.start(
                serviceUrl, app, transport, server.setup().map(transport::trust).orElse(new String[0]));
    }

    @ParameterizedTest
    @EnumSource
    void an_application_registers_renews_reads_and_cancels_over(Transport transport) {
        String app = "life-" + transport.label();
        String path = "apps/" + app.toUpperCase(Locale.ROOT);
        String id = app + "-1";
        String orders = "orders-" + transport.label();
        String order = "apps/" + orders.toUpperCase(Locale.ROOT) + "/o-1";
        try (SpringClient client = start(app, transport)) {
            await().until(() -> answered("POST", path, 204) > 0);
            await().until(() -> answered("PUT", path + "/" + id + "\\?.*", 200) >= 2);
            await().until(() -> client.statusOf(app, id).equals("UP"));

            InstanceShapes.register(
                    wire, orders, InstanceBody.up(orders, "o-1").with("metadata", Map.of("zone", "z1")));
            await().until(() -> !client.discovery().getInstances(orders).isEmpty());
            ServiceInstance found = client.discovery().getInstances(orders).get(0);
            assertThat(found.getUri()).hasToString("http://o-1.example:8080");
            assertThat(found.getMetadata()).containsEntry("zone", "z1");
            assertThat(client.discovery().getServices()).contains(orders, "seed", app);

            wire.put(order + "/status?value=OUT_OF_SERVICE");
            await().until(() -> client.statusOf(orders, "o-1").equals("OUT_OF_SERVICE"));
            // Netflix's client updates the instance before its list of those that are up.
            await().until(() -> client.discovery().getInstances(orders).isEmpty());
            wire.delete(order);
            await().until(() -> client.statusOf(orders, "o-1").equals("absent"));
        }

        // Not the last one: the tap orders requests by connection, and the client may use several.
        assertThat(tap.exchanges("POST", path))
                .as("the application says that it goes before it is gone")
                .extracting(Exchange::request)
                .anyMatch(request -> request.contains("\"status\":\"DOWN\""));
        assertThat(answered("DELETE", path + "/" + id, 200)).isEqualTo(1);
        wire.get(path + "/" + id).expect(404);
        assertOnlyDeltasAfterTheFirstFetch();
    }

    @Test
    void an_application_that_the_server_lost_registers_again() {
        try (SpringClient client = start("lost", Transport.REST_TEMPLATE)) {
            await().until(() -> client.statusOf("LOST", "lost-1").equals("UP"));
            int registrations = answered("POST", "apps/LOST", 204);

            wire.delete("apps/LOST/lost-1").expect(200);
            await().until(() -> answered("POST", "apps/LOST", 204) > registrations
                    && wire.get("apps/LOST/lost-1").isGood());

            // Without a value, the status is UNKNOWN until the application reports its own again.
            wire.put("apps/LOST/lost-1/status?value=OUT_OF_SERVICE");
            await().until(() -> client.statusOf("LOST", "lost-1").equals("OUT_OF_SERVICE"));
            int before = answered("POST", "apps/LOST", 204);
            wire.delete("apps/LOST/lost-1/status").expect(200);
            await().until(() -> answered("POST", "apps/LOST", 204) > before);
            await().until(() -> client.statusOf("LOST", "lost-1").equals("UP"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_form_of_instance_is_read_and_updated_over(Transport transport) {
        String app = "SHAPES-" + transport.label().toUpperCase(Locale.ROOT);
        Map<String, InstanceBody> shapes = InstanceShapes.everyShape(app);
        shapes.values().forEach(shape -> InstanceShapes.register(wire, app, shape));
        wire.put("apps/" + app + "/plain/status?value=OUT_OF_SERVICE");

        try (SpringClient client = start("reader-" + transport.label(), transport)) {
            assertThat(client.statuses(app)).hasSameSizeAs(shapes).isEqualTo(statusesOnServer(app));

            // All kinds of changes to an instance, while the client reads deltas.
            wire.delete("apps/" + app + "/plain/status?value=UP");
            wire.put("apps/" + app + "/secure/status?value=DOWN");
            wire.put("apps/" + app + "/empty-metadata/metadata?color=blue");
            wire.delete("apps/" + app + "/no-ports");
            wire.delete("apps/" + app + "/i-0a1b2c3d");
            InstanceShapes.register(wire, app, InstanceShapes.amazonWithoutId(app, "i-0a1b2c3d"));
            wire.delete("apps/" + app + "/full");
            InstanceShapes.register(wire, app, "late");
            InstanceShapes.register(
                    wire, app, InstanceBody.up(app, "plain").with("lastDirtyTimestamp", "1700000000001"));
            InstanceShapes.everyShape(app + "-TWIN")
                    .values()
                    .forEach(shape -> InstanceShapes.register(wire, app + "-TWIN", shape));

            await().untilAsserted(() -> {
                assertThat(client.statuses(app)).isEqualTo(statusesOnServer(app));
                assertThat(client.statuses(app + "-TWIN")).isEqualTo(statusesOnServer(app + "-TWIN"));
            });
            assertThat(client.statusOf(app, "late")).isEqualTo("UP");

            await().untilAsserted(
                            () -> assertThat(client.eureka().getApplications().getReconcileHashCode())
                                    .isEqualTo(hashOf("apps/delta"))
                                    .isEqualTo(hashOf("apps")));
            assertThat(client.eureka().getLastSuccessfulRegistryFetchTimePeriod())
                    .isBetween(0L, Eventually.PATIENCE.toMillis());
        }
        assertOnlyDeltasAfterTheFirstFetch();
    }

    /** A wrong hash or a malformed answer would cause a second full fetch or an error. */
    private void assertOnlyDeltasAfterTheFirstFetch() {
        assertThat(answered("GET", "apps/", 200)).as("full fetches").isEqualTo(1);
        assertThat(answered("GET", "apps/delta", 200)).as("deltas").isPositive();
        // The shutdown can end a request before its answer.
        assertThat(tap.exchanges("GET", ".*")).allMatch(e -> e.status() == 200 || e.status() == 0);
    }

    private Map<String, String> statusesOnServer(String app) {
        Map<String, String> statuses = new TreeMap<>();
        JsonNode application = wire.json("apps/" + app);
        for (JsonNode instance : application.at("/application/instance")) {
            String id = instance.path("instanceId")
                    .asText(instance.at("/dataCenterInfo/metadata/instance-id")
                            .asText(instance.path("hostName").asText()));
            statuses.put(id, instance.path("status").asText());
        }
        return statuses;
    }

    private String hashOf(String path) {
        return wire.json(path).at("/applications/apps__hashcode").asText();
    }
}
