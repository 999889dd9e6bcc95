package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads what the Java client logs, as {@code rollcall register} shows it. The client module has no logging backend. */
class ClientLogTest {
    @Test
    void a_look_up_of_an_application_that_the_client_does_not_follow_is_explained_once() {
        ClientSettings settings = ClientSettings.builder()
                .server("http://127.0.0.1:" + Ports.refusing())
                .applications("orders")
                .build();
        try (CapturedLog log = new CapturedLog("io.rollcall.client.Demand");
                RegistryClient client = RegistryClient.start(settings)) {
            List.of("orders", "db", "DB")
                    .forEach(name -> assertThat(client.choose(name)).isEmpty());

            assertThat(log.linesWith("is empty"))
                    .singleElement()
                    .asString()
                    .contains("'DB'", "add it to its applications");
        }
    }

    @Tag("system")
    @Test
    void a_stop_that_is_too_short_for_pollers_says_how_long_they_need() {
        try (LocalNode node = new LocalNode();
                CapturedLog log = new CapturedLog("io.rollcall.client.GracefulStop");
                RegistryClient client = RegistryClient.start(ClientSettings.builder()
                        .server(node.serviceUrl())
                        .withoutLookUp()
                        .instance("shop", 8080)
                        .build())) {
            client.awaitReady(Duration.ofMinutes(1));
            node.get("/eureka/apps/delta").expect(200);

            assertThat(client.drainAndClose(Duration.ofSeconds(5))).isFalse();
            assertThat(log.linesWith("limit of 5000 ms"))
                    .singleElement()
                    .asString()
                    .contains("callers poll and need 70 s");
        }
    }

    @Test
    void a_server_that_fails_is_logged_with_its_cause_and_a_time_in_words() {
        String url = "http://127.0.0.1:" + Ports.refusing() + "/eureka/";
        try (CapturedLog log = new CapturedLog(Failover.class.getName())) {
            RegistryClient client = RegistryClient.start(
                    ClientSettings.builder().servers(List.of(URI.create(url))).build());
            try (client) {
                Eventually.asserted(
                        () -> assertThat(log.linesWith(url))
                                .first()
                                .asString()
                                .containsPattern(
                                        "failed: cannot connect; check its URL, and that it runs[.] The client prefers other servers for [0-9]+ s"));
            }
        }
    }
}
