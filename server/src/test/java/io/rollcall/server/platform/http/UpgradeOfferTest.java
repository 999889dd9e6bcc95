package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the default request of the JDK's HTTP client: HTTP/1.1 with an upgrade to HTTP/2. */
class UpgradeOfferTest {
    @Test
    void a_body_after_an_upgrade_header_is_read_and_the_connection_stays_usable() throws IOException {
        try (LocalNode node = new LocalNode();
                HttpConnection connection = new HttpConnection(node.port())) {
            node.register("ORDERS", "o-1");
            String body = "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"}]}";
            RawRequest renewal = RawRequest.json("POST", "/api/v1/renewals", body)
                    .header("Connection", "Upgrade, HTTP2-Settings")
                    .header("Upgrade", "h2c")
                    .header("HTTP2-Settings", "AAEAAEAAAAIAAAAAAAMAAAAAAAQBAAAAAAUAAEAAAAYABgAA");
            connection.trySending(renewal.bytes());
            connection.trySending(RawRequest.of("GET", "/health/live").bytes());

            HttpAnswer renewed = connection.read().expect(200);
            assertThat(renewed.mediaType()).isEqualTo("application/json");
            assertThat(renewed.text()).isEqualTo("{\"results\":[{\"status\":200}]}");
            assertThat(connection.read().text()).isEqualTo("{\"status\":\"UP\"}");
        }
    }
}
