package io.rollcall.server.system.clients.other;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.server.system.clients.ServerOfClass;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life cycle of an application that uses npm's {@code eureka-js-client}. */
@ExtendWith(ServerOfClass.class)
abstract class NpmClientContract {
    private static Path script;

    private ServerProcess server;
    private HttpTarget wire;

    @BeforeEach
    void reach(ServerProcess server) {
        this.server = server;
        wire = server.eureka();
    }

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        script = NpmClient.install(folder);
    }

    private String statusOf(String path) {
        return wire.json(path).at("/instance/status").asText();
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "delta"})
    void an_application_registers_renews_reads_and_cancels(String fetches) {
        // An application of its own: the client lists only one instance of those that share a host and a port.
        String app = "NPM-" + fetches.toUpperCase(Locale.ROOT);
        String id = app + "-1";
        String path = "apps/" + app + "/" + id;
        try (NpmClient client = NpmClient.start(script, server, app, id, fetches)) {
            assertThat(client.told("registered")).isEqualTo(1);
            assertThat(statusOf(path)).isEqualTo("UP");
            client.awaitTold("heartbeat", 3);
            Eventually.until(() -> client.instancesOf(app).contains(id));
            assertThat(client.instancesAt(app)).contains(id);

            InstanceShapes.register(wire, "ORDERS-" + fetches, "orders-1");
            Eventually.until(() -> client.instancesOf("ORDERS-" + fetches).contains("orders-1"));

            assertThat(client.stop()).isZero();
            assertThat(client.told("deregistered")).isEqualTo(1);
        }
        wire.get(path).expect(404);
    }

    @Test
    void an_instance_that_leaves_or_is_put_out_of_service_is_no_longer_called() {
        InstanceShapes.register(wire, "STOCK", "stock-1");
        InstanceShapes.register(wire, "STOCK", "stock-2");
        try (NpmClient client = NpmClient.start(script, server, "npm-app", "npm-reader", "full")) {
            Eventually.until(() -> client.instancesOf("STOCK").size() == 2);

            wire.put("apps/STOCK/stock-1/status?value=OUT_OF_SERVICE");
            Eventually.until(() -> client.instancesOf("STOCK").toString().equals("[stock-2]"));
            wire.delete("apps/STOCK/stock-2");
            Eventually.until(() -> client.instancesOf("STOCK").isEmpty());
        }
    }

    /** The client applies deltas in order and identifies instances by host and port. */
    @Test
    void an_instance_that_replaces_another_at_the_same_host_and_port_is_called() {
        InstanceShapes.register(wire, "SHOP", InstanceBody.up("SHOP", "shop-1").with("hostName", "shop"));
        try (NpmClient client = NpmClient.start(script, server, "npm-app", "npm-follower", "delta")) {
            Eventually.until(() -> client.instancesOf("SHOP").toString().equals("[shop-1]"));

            wire.delete("apps/SHOP/shop-1");
            InstanceShapes.register(
                    wire, "SHOP", InstanceBody.up("SHOP", "a-later-one").with("hostName", "shop"));

            Awaitility.await()
                    .atMost(Eventually.PATIENCE)
                    .during(Duration.ofSeconds(2))
                    .until(() -> client.instancesOf("SHOP").toString().equals("[a-later-one]"));
        }
    }

    @Test
    void an_instance_that_the_server_lost_registers_again() {
        try (NpmClient client = NpmClient.start(script, server, "npm-app", "npm-lost", "full")) {
            wire.delete("apps/NPM-APP/npm-lost");

            client.awaitTold("registered", 2);
            Eventually.until(() -> statusOf("apps/NPM-APP/npm-lost").equals("UP"));
        }
    }
}
