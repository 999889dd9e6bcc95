package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares rendered answers with cached ones, over real sockets. */
class PlainReadsTest {
    private static final int INSTANCES = 1_000;

    /** Shared by the tests, because its large instances take long to register and to compress. */
    @AutoClose
    private static final LocalNode node = new LocalNode("cache-mib=0", "workers=2");

    /** Connections whose clients read late. */
    private final List<HttpConnection> slow = new ArrayList<>();

    @AfterEach
    void closeSlow() throws IOException {
        for (HttpConnection connection : slow) {
            connection.close();
        }
    }

    private HttpConnection slowly(String request) throws IOException {
        HttpConnection connection = new HttpConnection(node.port(), 8_192);
        slow.add(connection);
        connection.send(request);
        return connection;
    }

    @BeforeAll
    static void fill() {
        for (int i = 0; i < INSTANCES; i++) {
            // Random metadata does not compress, so the answer exceeds the buffers of the sockets.
            String notes = new SplittableRandom(i)
                    .longs(500)
                    .mapToObj(Long::toHexString)
                    .collect(Collectors.joining());
            node.register(LocalNode.instance("A", "i-" + i).withMetadata(Map.of("notes", notes)));
        }
    }

    @Test
    void a_cached_answer_has_the_same_head_and_body_as_the_rendered_one() throws IOException {
        for (String path : List.of("/eureka/apps", "/eureka/v2/apps/", "/v2/apps", "/eureka/apps/delta")) {
            node.put("/eureka/apps/A/i-1/metadata?path=" + path).expect(200);
            try (HttpConnection connection = new HttpConnection(node.port())) {
                HttpAnswer rendered = connection.ask(get(path));
                HttpAnswer kept = connection.ask(get(path));

                assertThat(kept.timeless()).isEqualTo(rendered.timeless()).startsWith("HTTP/1.1 200 ");
                assertThat(kept.body()).isEqualTo(rendered.body());
            }
        }
    }

    @Tag("system")
    @Test
    void slow_clients_delay_no_other_client_and_get_their_complete_answer() throws IOException {
        byte[] expected = node.get("/eureka/apps", "Accept", "application/json", "Accept-Encoding", "gzip")
                .body();
        assertThat(expected.length).isGreaterThan(3_000_000);
        // Together the answers exceed the memory limit, but all connections share the same cached bytes.
        for (int i = 0; i < 60; i++) {
            slowly(get("/eureka/apps"));
        }
        try (HttpConnection quick = new HttpConnection(node.port())) {
            for (int i = 0; i < 10; i++) {
                assertThat(quick.ask(get("/eureka/apps")).body()).isEqualTo(expected);
            }
        }
        for (HttpConnection connection : slow) {
            assertThat(connection.read().body()).isEqualTo(expected);
            // The connection still works.
            connection.ask(get("/eureka/apps/delta")).expect(200);
        }
    }

    @Tag("system")
    @Test
    void slow_readers_of_rendered_answers_block_no_worker() throws IOException {
        for (int i = 0; i < 6; i++) {
            node.put("/eureka/apps/A/i-1/metadata?turn=" + i).expect(200);
            slowly(get("/eureka/apps"));
        }
        node.get("/eureka/apps/A").expect(200);
        for (HttpConnection connection : slow) {
            assertThat(connection.read().body().length).isGreaterThan(3_000_000);
        }
    }

    @Test
    @Tag("system")
    void with_too_many_unread_answers_large_ones_are_refused_until_slow_clients_are_disconnected() throws IOException {
        // The answer is larger this way, and faster to create.
        String uncompressed = "GET /eureka/apps HTTP/1.1\r\nHost: h\r\nAccept: application/json\r\n\r\n";
        // One answer must fill the rest of the share, because a slow client is disconnected after 10 s.
        long taken = node.budget.capacity(Share.UNREAD_ANSWERS) / 4 * 3 - (1 << 20);
        Eventually.until(() -> node.budget.used(Share.UNREAD_ANSWERS) == 0);
        node.budget.take(Share.UNREAD_ANSWERS, taken);
        assertThat(slowly(uncompressed).read(true).head()).startsWith("HTTP/1.1 200 ");
        // The node counts the answer only when the kernel takes no more of it.
        Eventually.until(() -> node.budget.used(Share.UNREAD_ANSWERS) > taken + (1 << 20));
        node.put("/eureka/apps/A/i-1/metadata?changed=true").expect(200);

        assertThat(slowly(uncompressed).read(true).head())
                .startsWith("HTTP/1.1 503 ")
                .contains("\r\nRetry-After: 1\r\n");
        // A resource answers this request.
        HttpAnswer refused = node.get("/eureka/apps").expect(503);
        assertThat(refused.header("Retry-After")).isEqualTo("1");
        node.get("/eureka/apps/A/i-1").expect(200);

        Eventually.until(() -> node.getJson("/eureka/apps").status() == 200);
        node.budget.giveBack(Share.UNREAD_ANSWERS, taken);
        assertThatThrownBy(
                        () -> new DataInputStream(slow.get(0).socket().getInputStream()).readFully(new byte[7_000_000]))
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_change_invalidates_the_cached_answer_at_once() throws IOException {
        byte[] before = node.getJson("/eureka/apps").body();
        node.delete("/eureka/apps/A/i-7").expect(200);
        assertThat(node.getJson("/eureka/apps").body()).isNotEqualTo(before);
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: h\r\nAccept: application/json\r\nAccept-Encoding: gzip\r\n\r\n";
    }
}
