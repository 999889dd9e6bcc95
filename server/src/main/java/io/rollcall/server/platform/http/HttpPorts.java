package io.rollcall.server.platform.http;

import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.platform.memory.HeapBudget;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the HTTP ports of one node share: workers, limits, TLS, access control and measurements.
 *
 * @param connections limits the connections, and decrypts them
 * @param access decides who may send requests; null on a node without an access file
 */
public record HttpPorts(
        Config config,
        Environment.HttpTuning tuning,
        RequestTimes times,
        Connections connections,
        HeapBudget budget,
        Workers workers,
        NodeState state,
        AbandonedWrites abandoned,
        @Nullable AccessControl access) {
    /**
     * Creates the server of a further port, with the codec, limits and guards of the main port. The caller starts and
     * closes it.
     *
     * @param endpoints resources, their {@link FastPath}s, and providers for Jersey
     */
    public HttpServer server(String host, int port, List<?> endpoints) {
        return new HttpServer(this, host, port, "", endpoints, () -> CompletableFuture.completedFuture(null));
    }

    /**
     * Creates the server of the main port.
     *
     * @param endStreams ends the answers that would go on for ever
     */
    public HttpServer mainServer(List<?> endpoints, Supplier<? extends Future<?>> endStreams) {
        return new HttpServer(
                this,
                config.get(Keys.BIND),
                config.get(Keys.PORT),
                config.get(Keys.CONTEXT_PATH),
                endpoints,
                endStreams);
    }
}
