package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.glassfish.jersey.server.spi.AbstractContainerLifecycleListener;
import org.glassfish.jersey.server.spi.Container;
import org.glassfish.jersey.server.spi.ContainerLifecycleListener;
import org.junit.jupiter.api.Test;

/** A client that sends requests until the server closes its connection. */
class StoppingServerTest {
    private static final byte[] REQUEST = HttpConnection.get("/api/v1/version");

    private final AtomicReference<HttpConnection> client = new AtomicReference<>();
    private final List<String> late = new ArrayList<>();

    /** Sends one more request when Jersey ends, which can answer none from then on. */
    private final ContainerLifecycleListener end = new AbstractContainerLifecycleListener() {
        @Override
        public void onShutdown(Container container) {
            try {
                late.add("answered "
                        + Objects.requireNonNull(client.get()).ask(REQUEST).status());
            } catch (IOException closed) {
                late.add("closed");
            }
        }
    };

    @Test
    void connections_are_closed_before_the_resources_end() throws IOException {
        LocalNode node = new LocalNode(threads -> List.of(end));
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.ask(REQUEST).expect(200);
            client.set(connection);
            node.close();
        }
        assertThat(late).containsExactly("closed");
    }
}
