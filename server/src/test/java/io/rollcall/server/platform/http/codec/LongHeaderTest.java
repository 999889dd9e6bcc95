package io.rollcall.server.platform.http.codec;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The codec skips the middle of a long header value. */
class LongHeaderTest {
    @Test
    void a_value_is_trimmed_and_checked_at_every_alignment() throws IOException {
        try (LocalNode node = new LocalNode()) {
            for (int length = 50; length < 90; length++) {
                String host = "GET /health/live HTTP/1.1\r\nHost: " + "a".repeat(length);
                for (String end : List.of("", " ", " ".repeat(20), ":80")) {
                    HttpConnection.exchange(node.port(), RawRequest.utf8(host + end + "\r\n\r\n"))
                            .expect(200);
                }
                for (String end : List.of("/", "/" + " ".repeat(20), "\r" + "a".repeat(80), "\0a")) {
                    HttpConnection.exchange(node.port(), RawRequest.utf8(host + end + "\r\n\r\n"))
                            .expect(400);
                }
            }
        }
    }
}
