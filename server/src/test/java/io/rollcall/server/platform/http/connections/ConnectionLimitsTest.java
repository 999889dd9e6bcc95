package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that opens more connections than it may. */
class ConnectionLimitsTest {
    private static final int LIMIT = 12;
    private static final byte[] PROBE = HttpConnection.get("/api/v1/cluster");

    @ParameterizedTest
    @ValueSource(strings = {"limits.connections", "limits.connections-per-address"})
    void connections_beyond_the_limit_are_closed_and_counted_until_others_end(String limit) throws Exception {
        try (LocalNode node = new LocalNode(limit + "=" + LIMIT)) {
            List<HttpConnection> open = new ArrayList<>();
            for (int i = 0; i < LIMIT; i++) {
                open.add(new HttpConnection(node.port()));
                open.get(i).ask(PROBE).expect(200);
            }
            for (int i = 0; i < 3; i++) {
                assertThat(isServed(node.port())).isFalse();
            }
            assertThat(open.get(0)
                            .ask(PROBE)
                            .json()
                            .at("/counters/connectionsRefused")
                            .asInt())
                    .isEqualTo(3);

            open.get(LIMIT - 1).close();
            Eventually.until("the place is free", () -> isServed(node.port()));
            for (HttpConnection connection : open) {
                connection.close();
            }
        }
    }

    private static boolean isServed(int port) {
        try (HttpConnection more = new HttpConnection(port)) {
            return more.ask(PROBE).status() == 200;
        } catch (IOException closed) {
            return false;
        }
    }
}
