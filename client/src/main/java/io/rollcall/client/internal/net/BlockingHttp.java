package io.rollcall.client.internal.net;

import io.rollcall.client.loop.Loop;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 client that connects through {@link KnownHosts}. The JDK's client resolves the name for each request, and
 * sends a name in {@code Host} to an IP address only with a property of the whole JVM. A library with that ability would
 * be a new dependency of each application.
 *
 * <p>A request blocks its thread until the server answers. The caller sets the time limit: an interrupt ends the
 * request and closes its connection. Redirects are not followed. Thread-safe.
 */
public final class BlockingHttp implements AutoCloseable {
    /**
     * How to connect.
     *
     * @param connectTimeout for a connection, and for each step of its TLS handshake
     * @param requestTimeout the caller's usual time limit
     * @param tls supplies the TLS context before each https request, or empty for the JVM's default. A request reuses
     *     only connections that were opened with the same context
     * @param proxies null to use no proxy
     */
    public record Options(
            Duration connectTimeout,
            Duration requestTimeout,
            Supplier<Optional<SSLContext>> tls,
            @Nullable ProxySelector proxies) {
        /**
         * The timeout of a host's first DNS look-up. It is shorter than the request timeout, so that a hanging look-up
         * is reported as a DNS failure.
         */
        Duration firstLookUp() {
            return requestTimeout.minus(requestTimeout.dividedBy(4));
        }
    }

    private static final Duration STANDBY_REFRESH = Duration.ofMinutes(1);

    private final Options options;
    private final Duration firstLookUp;
    private final KnownHosts hosts;
    private final Loop loop;
    private final IdleConnections idle;

    /** Creates a client. The loop runs its timers. */
    public BlockingHttp(Options options, KnownHosts hosts, Loop loop) {
        this.options = options;
        this.firstLookUp = options.firstLookUp();
        this.hosts = hosts;
        this.loop = loop;
        this.idle = new IdleConnections(loop);
    }

    /**
     * Resolves the host names of these servers, or of their proxy, immediately and at regular intervals. The client can
     * then switch to another server even while DNS is down.
     */
    public void keepResolved(List<URI> servers) {
        Runnable lookUp = () -> servers.forEach(
                server -> hosts.prepare(ServerRoute.of(server, options.proxies).firstHost()));
        loop.execute(lookUp);
        loop.every(STANDBY_REFRESH, lookUp);
    }

    /** Sends a request, and reads an answer whose body has at most {@code maxBytes}. */
    public WholeAnswer send(OutgoingRequest request, long maxBytes) throws IOException {
        try (OpenAnswer answer = open(request)) {
            return answer.whole(maxBytes);
        }
    }

    /** Sends a request, and reads the head of the answer. */
    public OpenAnswer open(OutgoingRequest request) throws IOException {
        ServerRoute route = ServerRoute.of(request.uri(), options.proxies);
        Optional<SSLContext> tls = route.isSecure() ? options.tls.get() : Optional.empty();
        ServerConnection used = idle.take(
                route,
                tls,
                hosts.candidates(route.firstHost(), route.firstPort(), firstLookUp)
                        .get(0));
        if (used != null) {
            try {
                return exchange(used, request);
            } catch (ServerConnection.UnansweredException closedMeanwhile) {
                if (!request.isRepeatable()) {
                    throw closedMeanwhile;
                }
            }
        }
        return exchange(ServerConnection.open(route, tls, hosts, options.connectTimeout), request);
    }

    /**
     * Like {@link #open}, but over a new connection. A stream must not take the connection of the renewals, because a
     * node detects a crash by the end of that connection.
     */
    public OpenAnswer openStream(OutgoingRequest request) throws IOException {
        ServerRoute route = ServerRoute.of(request.uri(), options.proxies);
        Optional<SSLContext> tls = route.isSecure() ? options.tls.get() : Optional.empty();
        // The first look-up of a name may take longer than a connect.
        hosts.candidates(route.firstHost(), route.firstPort(), firstLookUp);
        return exchange(ServerConnection.open(route, tls, hosts, options.connectTimeout), request);
    }

    private OpenAnswer exchange(ServerConnection connection, OutgoingRequest request) throws IOException {
        try {
            AnswerHead head = connection.exchange(request);
            // 502 and 504 come from a proxy in front of a server that has failed.
            if (head.status() >= 502 && head.status() <= 504) {
                connection.demote();
            }
            return new OpenAnswer(head, connection, idle);
        } catch (IOException | RuntimeException | Error failed) {
            connection.close();
            connection.demote();
            // If a firewall has dropped this connection, the idle ones to the same server would time out too.
            idle.close(connection.route());
            throw failed;
        }
    }

    /** Closes the unused connections now, and the others after their requests. */
    @Override
    public void close() {
        idle.close();
    }
}
