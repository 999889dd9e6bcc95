package io.rollcall.server.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.testkit.LongRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@AgainstEureka
@Tag("system")
@LongRun
class NetflixClientReferenceIT extends NetflixClientContract {
    /**
     * Spring adds an error document to the 404 of a refused renewal. This client parses any body as an instance, fails,
     * and never registers again. That is why Rollcall's 404 has no body.
     */
    @Test
    void an_error_body_of_a_refused_renewal_prevents_the_client_from_registering_again() {
        try (NetflixCaller client = start("LOST", "lost-1")) {
            await().until(() -> client.statusOf("LOST", "lost-1").equals("UP"));
            int registrations = answered("POST", "apps/LOST", 204);

            wire.delete("apps/LOST/lost-1").expect(200);

            await().until(() -> answered("PUT", "apps/LOST/lost-1\\?.*", 404) > 2);
            assertThat(answered("POST", "apps/LOST", 204)).isEqualTo(registrations);
        }
    }
}
