package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each answer has a {@code Date} header, whichever class writes it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AnswerDateTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /eureka/apps HTTP/1.1\r\nHost: h\r\nAccept: application/json\r\n\r\n",
                "GET /eureka/apps HTTP/1.1\r\nHost: h\r\n\r\n",
                "PUT /eureka/apps/ORDERS/o-1 HTTP/1.1\r\nHost: h\r\n\r\n",
                "PUT /eureka/apps/ORDERS/unknown HTTP/1.1\r\nHost: h\r\n\r\n",
                "POST /eureka/apps/ORDERS HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\n\r\n{",
                "POST /eureka/apps/ORDERS HTTP/1.1\r\nHost: h\r\nContent-Length: 99999999\r\n\r\n",
                "GET /health/live HTTP/1.1\r\nHost: h\r\n\r\n",
                "GET /nothing HTTP/1.1\r\nHost: h\r\n\r\n",
                "GET /../etc HTTP/1.1\r\nHost: h\r\n\r\n",
                "GET /eureka/apps HTTP/1.1\r\n\r\n",
                "POST /replication/v1/hello HTTP/1.1\r\nHost: h\r\n\r\n",
                "GET /api/v1/watch?wait=0s HTTP/1.1\r\nHost: h\r\nAccept: application/json\r\n\r\n",
                "GET /api/v1/watch HTTP/1.1\r\nHost: h\r\n\r\n"
            })
    void it_has_a_date_header(String request) throws IOException {
        node.register("ORDERS", "o-1");
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.send(request);
            // Only the head: the last answer has no end.
            assertThat(connection.read(true).header("Date")).endsWith(" GMT").containsOnlyOnce("GMT");
        }
    }
}
