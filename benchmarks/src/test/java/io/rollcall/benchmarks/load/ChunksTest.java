package io.rollcall.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.JdkServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ChunksTest {
    private static final String BODY =
            "5\r\nhello\r\n1A;sign=x\r\nabcdefghijklmnopqrstuvwxyz\r\n0\r\nTrailer: a\r\n\r\n";

    @Test
    void a_body_is_complete_after_its_last_chunk_in_any_pieces() throws IOException {
        byte[] bytes = BODY.getBytes(StandardCharsets.US_ASCII);
        for (int cut = 1; cut < bytes.length; cut++) {
            Chunks chunks = new Chunks();
            ByteBuffer in = ByteBuffer.wrap(bytes);

            assertThat(chunks.parse(in, 0, cut)).isFalse();
            assertThat(chunks.parse(in, cut, bytes.length)).isTrue();
            assertThat(chunks.bodyLength()).isEqualTo(31);
        }
    }

    @Test
    void trailing_bytes_and_invalid_sizes_are_errors() {
        byte[] more = (BODY + "x").getBytes(StandardCharsets.US_ASCII);
        byte[] odd = "5x\r\nhello\r\n".getBytes(StandardCharsets.US_ASCII);

        assertThatThrownBy(() -> new Chunks().parse(ByteBuffer.wrap(more), 0, more.length))
                .hasMessageContaining("more arrived");
        assertThatThrownBy(() -> new Chunks().parse(ByteBuffer.wrap(odd), 0, odd.length))
                .hasMessageContaining("invalid chunk size");
    }

    @Test
    void both_clients_read_consecutive_chunked_answers() throws IOException {
        String text = "0123456789".repeat(50_000);
        LoadRequest get = new LoadRequest("read", HttpConnection.get("/"), 200);
        try (JdkServer server = new JdkServer(exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(text.getBytes(StandardCharsets.US_ASCII));
                });
                Load load = new Load(server.port(), 2, () -> get).timeout(Eventually.PATIENCE);
                HttpConnection connection = new HttpConnection(server.port())) {
            load.some(20);

            assertThat(load.once().bytes()).isEqualTo(text.length());
            assertThat(connection.ask(HttpConnection.get("/")).expect(200, "a read"))
                    .isEqualTo(text);
            assertThat(connection.ask(HttpConnection.get("/")).expect(200, "a read"))
                    .isEqualTo(text);
        }
    }
}
