package io.rollcall.server.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.server.process.SecuredSetup;
import io.rollcall.testkit.Eventually;
import org.junit.jupiter.api.Test;

/**
 * The behaviour of a server towards Netflix's own client. The tests run in parallel, so each one reads a registry that
 * the others change.
 */
abstract class NetflixClientContract extends ClientContract {
    NetflixCaller start(String app, String instanceId) {
        return NetflixCaller.start(serviceUrl, app, instanceId, server.setup().map(SecuredSetup::tls));
    }

    @Test
    void a_client_registers_renews_and_is_gone_after_its_shutdown() {
        int refusedAtFirst;
        try (NetflixCaller client = start("CART", "cart-1")) {
            await().until(() -> wire.get("apps/CART/cart-1").status() == 200);
            await().until(() -> answered("PUT", "apps/CART/cart-1\\?.*", 200) >= 2);
            refusedAtFirst = answered("PUT", "apps/CART/cart-1\\?.*", 404);
            await().until(() -> client.statusOf("CART", "cart-1").equals("UP"));
            assertThat(client.discovery().getLastSuccessfulHeartbeatTimePeriod())
                    .isBetween(0L, Eventually.PATIENCE.toMillis());
        }

        wire.get("apps/CART/cart-1").expect(404);
        assertThat(answered("DELETE", "apps/CART/cart-1", 200)).isEqualTo(1);
        // The client sends heartbeats before it has registered. Only those may be refused.
        assertThat(tap.exchanges())
                .filteredOn(e -> e.status() >= 400)
                .allMatch(e -> e.method().equals("PUT") && e.status() == 404)
                .hasSize(refusedAtFirst);
    }

    @Test
    void deltas_alone_report_a_new_changed_and_cancelled_instance() {
        try (NetflixCaller client = start("WATCHER", "watcher-1")) {
            await().until(() -> client.statusOf("SEED", "seed-1").equals("UP"));

            InstanceShapes.register(wire, "ORDERS", "o-1");
            await().until(() -> client.statusOf("ORDERS", "o-1").equals("UP"));
            // The client updates its list by virtual address a moment later.
            await().until(() -> client.offers("orders") == 1);
            assertThat(client.discovery()
                            .getNextServerFromEureka("orders", false)
                            .getPort())
                    .isEqualTo(8080);

            wire.put("apps/ORDERS/o-1/status?value=OUT_OF_SERVICE").expect(200);
            await().until(() -> client.statusOf("ORDERS", "o-1").equals("OUT_OF_SERVICE"));
            await("only instances that are up are offered").until(() -> client.offers("orders") == 0);

            wire.delete("apps/ORDERS/o-1/status?value=UP").expect(200);
            await().until(() -> client.statusOf("ORDERS", "o-1").equals("UP"));

            wire.delete("apps/ORDERS/o-1").expect(200);
            await().until(() -> client.statusOf("ORDERS", "o-1").equals("absent"));

            await().until(() -> client.statusOf("WATCHER", "watcher-1").equals("UP"));
            await().untilAsserted(() -> assertThat(
                            client.discovery().getApplications().getReconcileHashCode())
                    .isEqualTo(wire.json("apps/delta")
                            .at("/applications/apps__hashcode")
                            .asText()));
        }

        assertThat(answered("GET", "apps/", 200)).as("full fetches").isEqualTo(1);
        assertThat(answered("GET", "apps/delta", 200)).as("deltas").isGreaterThan(3);
    }

    @Test
    void an_operator_takes_a_client_out_of_service_and_back_while_it_renews() {
        try (NetflixCaller client = start("STOCK", "stock-1")) {
            await().until(() -> client.statusOf("STOCK", "stock-1").equals("UP"));
            // A heartbeat before the first registration leads to a second one.
            await().until(() -> answered("PUT", "apps/STOCK/stock-1\\?.*", 200) >= 2);
            int registrations = answered("POST", "apps/STOCK", 204);

            wire.put("apps/STOCK/stock-1/status?value=OUT_OF_SERVICE").expect(200);
            await().until(() -> remoteStatus(client).equals("OUT_OF_SERVICE"));
            int renewals = answered("PUT", "apps/STOCK/stock-1\\?.*", 200);
            await().until(() -> answered("PUT", "apps/STOCK/stock-1\\?.*", 200) > renewals);

            wire.delete("apps/STOCK/stock-1/status?value=UP").expect(200);
            await().until(() -> remoteStatus(client).equals("UP"));

            assertThat(answered("POST", "apps/STOCK", 204))
                    .as("an override is no reason to register again")
                    .isEqualTo(registrations);
        }
    }

    static String remoteStatus(NetflixCaller client) {
        return client.discovery().getInstanceRemoteStatus().name();
    }
}
