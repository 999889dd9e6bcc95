package io.rollcall.server.system.clients.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.Wiretap;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.server.system.clients.NetflixClient;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TestProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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

    @TempDir
    Path folder = Path.of(".");

    private RollcallProcess server;

    @BeforeEach
    void start() {
        // Long, because the build machine may be busy. These tests do not measure speed.
        Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
        server = RollcallProcess.start("data-dir=" + folder);
    }

    @AfterEach
    void stop() {
        server.kill();
    }

    @Test
    void the_entry_survives_a_crash_of_the_application_and_ends_with_its_cancel() {
        try (Wiretap tap = new Wiretap(URI.create(server.serviceUrl()).getPort());
                NetflixClient reader = NetflixClient.start(server.serviceUrl(), "READER", "reader-1")) {
            TestProcess killed = SpringClient.process(tap.serviceUrl(), "kept", PERSISTENT, SHORT_LEASE);
            try {
                await().until(() -> tap.answered("PUT", PATH + "\\?.*", 200) >= 3);
                assertThat(tap.answered("POST", "apps/KEPT", 204)).isPositive();
                assertThat(mode()).isEqualTo("persistent");
                await().until(() -> reader.statusOf("KEPT", "kept-1").equals("UP"));
            } finally {
                killed.kill();
            }
            InstanceShapes.register(
                    server,
                    "SILENT",
                    InstanceBody.up("SILENT", "silent-1").with("leaseInfo", Map.of("durationInSecs", 6)));
            await("one that is ephemeral is gone by now")
                    .until(() -> server.get("apps/SILENT/silent-1").status() == 404);
            server.get(PATH).expect(200);
            assertThat(reader.statusOf("KEPT", "kept-1")).isEqualTo("UP");

            TestProcess again = SpringClient.process(tap.serviceUrl(), "kept", PERSISTENT, SHORT_LEASE);
            int renewals = tap.answered("PUT", PATH + "\\?.*", 200);
            await().until(() -> tap.answered("PUT", PATH + "\\?.*", 200) > renewals + 1);
            again.stop();
            assertThat(tap.answered("DELETE", PATH, 200)).isEqualTo(1);
            server.get(PATH).expect(404);
            await().until(() -> reader.statusOf("KEPT", "kept-1").equals("absent"));
            assertThat(tap.answered("PUT", PATH + "\\?.*", 404))
                    .as("a renewal before its first registration, perhaps, and none later")
                    .isLessThanOrEqualTo(1);
        }
    }

    @Test
    void the_entry_survives_a_crash_of_the_server_without_renewals() {
        TestProcess client = SpringClient.process(server.serviceUrl(), "kept", PERSISTENT, SHORT_LEASE);
        await().until(() -> server.get(PATH).status() == 200 && mode().equals("persistent"));
        client.kill();
        server.kill();

        server = RollcallProcess.start("data-dir=" + folder);
        await().until(() -> server.get(PATH).status() == 200);
        assertThat(server.json(PATH).at("/instance/status").asText()).isEqualTo("UP");
    }

    private String mode() {
        return ShowsInstances.at(server.serviceUrl())
                .read("/api/v1/instances/KEPT/kept-1")
                .path("mode")
                .asText();
    }
}
