package io.rollcall.server.system.clients;

import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Netflix's client with Rollcall. The additional tests are here because a real Spring server fails them; {@link
 * NetflixClientReferenceIT} shows why.
 */
@Tag("system")
class NetflixClientIT extends NetflixClientContract {
    @Test
    void a_client_the_server_lost_registers_again() {
        try (NetflixCaller client = start("LOST", "lost-1")) {
            await().until(() -> client.statusOf("LOST", "lost-1").equals("UP"));
            int registrations = answered("POST", "apps/LOST", 204);

            wire.delete("apps/LOST/lost-1").expect(200);

            await().until(() -> answered("POST", "apps/LOST", 204) > registrations);
            await().until(() -> wire.get("apps/LOST/lost-1").isGood());
        }
    }

    @Test
    void after_an_override_is_removed_without_a_value_the_client_reports_its_own_status() {
        try (NetflixCaller client = start("PAUSED", "paused-1")) {
            await().until(() -> client.statusOf("PAUSED", "paused-1").equals("UP"));
            wire.put("apps/PAUSED/paused-1/status?value=OUT_OF_SERVICE");
            await().until(() -> remoteStatus(client).equals("OUT_OF_SERVICE"));
            int registrations = answered("POST", "apps/PAUSED", 204);

            wire.delete("apps/PAUSED/paused-1/status").expect(200);

            await().until(() -> answered("PUT", "apps/PAUSED/paused-1\\?.*", 404) > 0);
            await().until(() -> answered("POST", "apps/PAUSED", 204) > registrations);
            await().until(() -> remoteStatus(client).equals("UP"));
        }
    }
}
