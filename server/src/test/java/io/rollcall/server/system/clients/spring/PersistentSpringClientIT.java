package io.rollcall.server.system.clients.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.Wiretap;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.server.system.clients.NetflixCaller;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An unmodified Spring Cloud application that requests persistence with one property. Its entry survives a crash of the
 * application and of the server, and ends when the application cancels it.
 */
@Tag("system")
class PersistentSpringClientIT {
    private static final String PERSISTENT = "eureka.instance.metadata-map.rollcall.ephemeral=false";
    private static final String SHORT_LEASE = "eureka.instance.lease-expiration-duration-in-seconds=2";
    private static final String PATH = "apps/KEPT/kept-1";

    @AutoClose
    private final RollcallProcess server;

    PersistentSpringClientIT(@TempDir Path folder) {
        server = new RollcallProcess("data-dir=" + folder).started();
    }

    @Test
    void the_entry_survives_a_crash_of_the_application_and_ends_with_its_cancel() {
        try (Wiretap tap = new Wiretap(server.port());
                NetflixCaller reader = NetflixCaller.start(server.serviceUrl(), "READER", "reader-1")) {
            TestProcess killed = SpringClient.process(tap.serviceUrl(), "kept", PERSISTENT, SHORT_LEASE);
            try (killed) {
                Eventually.until(() -> tap.answered("PUT", PATH + "\\?.*", 200) >= 3);
                assertThat(tap.answered("POST", "apps/KEPT", 204)).isPositive();
                assertThat(mode()).isEqualTo("persistent");
                Eventually.until(() -> reader.statusOf("KEPT", "kept-1").equals("UP"));
            }
            int refusedAtFirst = tap.answered("PUT", PATH + "\\?.*", 404);
            InstanceShapes.register(
                    server.eureka(),
                    "SILENT",
                    InstanceBody.up("SILENT", "silent-1").with("leaseInfo", Map.of("durationInSecs", 6)));
            server.awaitStatus(404, "/eureka/apps/SILENT/silent-1");
            server.eureka().get(PATH).expect(200);
            assertThat(reader.statusOf("KEPT", "kept-1")).isEqualTo("UP");

            TestProcess again = SpringClient.process(tap.serviceUrl(), "kept", PERSISTENT, SHORT_LEASE);
            int renewals = tap.answered("PUT", PATH + "\\?.*", 200);
            Eventually.until(() -> tap.answered("PUT", PATH + "\\?.*", 200) > renewals + 1);
            again.stop();
            assertThat(tap.answered("DELETE", PATH, 200)).isEqualTo(1);
            server.eureka().get(PATH).expect(404);
            Eventually.until(() -> reader.statusOf("KEPT", "kept-1").equals("absent"));
            assertThat(tap.answered("PUT", PATH + "\\?.*", 404))
                    .as("only renewals before the first registration are refused")
                    .isEqualTo(refusedAtFirst);
        }
    }

    @Test
    void the_entry_survives_a_crash_of_the_server_without_renewals() {
        TestProcess client = SpringClient.process(server.serviceUrl(), "kept", PERSISTENT, SHORT_LEASE);
        Eventually.until(() -> server.eureka().get(PATH).status() == 200 && mode().equals("persistent"));
        client.kill();
        server.kill();
        server.started();
        Eventually.until(() -> server.eureka().get(PATH).status() == 200);
        assertThat(server.eureka().json(PATH).at("/instance/status").asText()).isEqualTo("UP");
    }

    private String mode() {
        return server.read("/api/v1/instances/KEPT/kept-1").path("mode").asText();
    }
}
