package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clients that wait for the status 100 before they send a body, as curl does for an upload. */
class ExpectContinueTest {
    private static final String BODY = "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"}]}";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_body_is_read_after_one_interim_response_and_the_connection_stays_usable(boolean isChunked)
            throws IOException {
        try (LocalNode node = new LocalNode();
                HttpConnection connection = new HttpConnection(node.port())) {
            node.register("ORDERS", "o-1");
            connection.send("POST /api/v1/renewals HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                    + (isChunked ? "Transfer-Encoding: chunked" : "Content-Length: " + BODY.length())
                    + "\r\nExpect: 100-continue\r\n\r\n");
            assertThat(connection.read().status()).isEqualTo(100);

            connection.send(isChunked ? "%x\r\n%s\r\n0\r\n\r\n".formatted(BODY.length(), BODY) : BODY);
            assertThat(connection.read().expect(200).text()).isEqualTo("{\"results\":[{\"status\":200}]}");

            connection.trySending(RawRequest.of("GET", "/health/live").bytes());
            assertThat(connection.read().text()).isEqualTo("{\"status\":\"UP\"}");
        }
    }
}
