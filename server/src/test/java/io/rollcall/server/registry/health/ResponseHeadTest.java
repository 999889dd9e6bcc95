package io.rollcall.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.config.checks.ExpectedCodes;
import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The request of a check, and the parser for the head of its answer. */
class ResponseHeadTest {
    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(
                text.replace("\\r", "\r").replace("\\n", "\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private static InputStream inPieces(String text) {
        return new BufferedInputStream(new FilterInputStream(bytes(text)) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return super.read(buffer, offset, Math.min(length, 1));
            }
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/1.1 200 OK\\r\\n\\r\\n|200",
                "HTTP/1.1 200\\r\\n\\r\\n|200",
                "HTTP/1.1 200 \\r\\n\\r\\n|200",
                "HTTP/1.0 503 Busy\\r\\nRetry-After: 1\\r\\n\\r\\nbody|503",
                "HTTP/1.1 204 No Content\\n\\n|204",
                "HTTP/1.1 100 Continue\\r\\n\\r\\nHTTP/1.1 200 OK\\r\\n\\r\\n|200",
                "HTTP/1.1 103 Hints\\r\\nLink: x\\r\\n\\r\\nHTTP/1.1 404 Gone\\r\\n\\r\\n|404",
                "HTTP/1.1 101 Switching\\r\\n\\r\\n|101",
            })
    void a_complete_head_has_a_status(String text, int status) throws IOException {
        assertThat(ResponseHead.readStatus(bytes(text))).isEqualTo(status);
        assertThat(ResponseHead.readStatus(inPieces(text))).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 200 OK",
                "HTTP/1.1 200 OK\\r\\n",
                "HTTP/1.1 200 OK\\r\\nContent-Length: 2\\r\\n",
                "HTTP/1.1 100 Continue\\r\\n\\r\\n",
                "220 mail.example ESMTP",
            })
    void an_incomplete_head_has_no_status(String text) {
        assertThatThrownBy(() -> ResponseHead.readStatus(bytes(text))).isInstanceOf(EOFException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\\r\\n",
                "220 mail.example ESMTP\\r\\n",
                "HTTP/2 200\\r\\n",
                "HTTP/2.0 200 OK\\r\\n",
                "HTTP/1.1 20 OK\\r\\n",
                "HTTP/1.1 2000 OK\\r\\n",
                "HTTP/1.1 600 OK\\r\\n",
                "HTTP/1.1 200OK\\r\\n",
                "HTTP/1.1  200 OK\\r\\n",
                " HTTP/1.1 200 OK\\r\\n",
                "http/1.1 200 OK\\r\\n",
                "ICY 200 OK\\r\\n",
                "HTTP/1.1 100 Continue\\r\\n\\r\\n220 mail\\r\\n",
            })
    void an_invalid_head_has_status_0(String text) throws IOException {
        assertThat(ResponseHead.readStatus(bytes(text))).isZero();
    }

    @Test
    void a_head_that_is_too_long_has_status_0() throws IOException {
        String line = "X: " + "x".repeat(97) + "\r\n";
        assertThat(ResponseHead.readStatus(bytes("HTTP/1.1 200 OK\r\n" + line.repeat(200))))
                .isZero();
        assertThat(ResponseHead.readStatus(bytes("x".repeat(20_000)))).isZero();
        assertThat(ResponseHead.readStatus(bytes("HTTP/1.1 100 Continue\r\n\r\n".repeat(1_000))))
                .isZero();
    }

    @Test
    void bytes_after_the_head_are_not_consumed() throws IOException {
        InputStream all = bytes("HTTP/1.1 200 OK\r\n\r\nbody");
        ResponseHead.readStatus(all);

        assertThat(all.available()).isEqualTo(4);
    }

    @Test
    void the_request_has_the_path_and_closes_the_connection() {
        HttpCheckRequest request =
                new HttpCheckRequest("/up?a=b", Map.of("X-Probe", "rollcall"), ExpectedCodes.DEFAULT);

        assertThat(new String(ResponseHead.request(request, "10.0.0.1:80"), StandardCharsets.US_ASCII))
                .isEqualTo("""
                        GET /up?a=b HTTP/1.1\r
                        Host: 10.0.0.1:80\r
                        Connection: close\r
                        User-Agent: rollcall-health-check\r
                        Accept: */*\r
                        X-Probe: rollcall\r
                        \r
                        """);
    }

    @Test
    void a_configured_header_replaces_the_default() {
        HttpCheckRequest request = new HttpCheckRequest("/", Map.of("user-agent", "mine"), ExpectedCodes.DEFAULT);

        assertThat(new String(ResponseHead.request(request, "h"), StandardCharsets.US_ASCII))
                .contains("user-agent: mine\r\n")
                .doesNotContain("User-Agent");
    }
}
