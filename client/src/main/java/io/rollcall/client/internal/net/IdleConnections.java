package io.rollcall.client.internal.net;

import io.rollcall.client.loop.Loop;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A pool of idle keep-alive connections. Thread-safe. */
final class IdleConnections {
    /**
     * How long an unused connection is kept. This is longer than the 30 s between two renewals, and shorter than the 60
     * s after which many load balancers close idle connections.
     */
    static final Duration KEEP = Duration.ofSeconds(50);

    private record Idle(ServerConnection connection, long sinceNanos) {}

    private final Loop loop;

    /**
     * The most recently used connection comes first and is reused first, so surplus connections expire after a burst.
     */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private Loop.@Nullable Timer expiry;
    private boolean closed;

    IdleConnections(Loop loop) {
        this.loop = loop;
    }

    synchronized void add(ServerConnection connection) {
        if (closed) {
            connection.close();
            return;
        }
        idle.addFirst(new Idle(connection, loop.nanos()));
        if (expiry == null) {
            expiry = loop.after(KEEP, this::expire);
        }
    }

    /**
     * Removes and returns a usable connection that has this route and TLS context, and leads to the address.
     * Returns null if there is none.
     */
    synchronized @Nullable ServerConnection take(ServerRoute route, Optional<SSLContext> tls, InetAddress address) {
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle next = all.next();
            if (next.connection.route().equals(route)) {
                all.remove();
                if (!isExpired(next)
                        && next.connection.tls().equals(tls)
                        && address.equals(next.connection.address())
                        && next.connection.isUsable()) {
                    return next.connection;
                }
                next.connection.close();
            }
        }
        return null;
    }

    synchronized void close(ServerRoute route) {
        closeIf(each -> each.connection.route().equals(route));
    }

    synchronized void close() {
        closed = true;
        closeIf(each -> true);
        if (expiry != null) {
            expiry.cancel();
        }
    }

    private synchronized void expire() {
        closeIf(this::isExpired);
        expiry = idle.isEmpty() ? null : loop.after(KEEP, this::expire);
    }

    private boolean isExpired(Idle connection) {
        return loop.nanos() - connection.sinceNanos >= KEEP.toNanos();
    }

    private void closeIf(Predicate<Idle> condition) {
        List<Idle> chosen = idle.stream().filter(condition).toList();
        idle.removeAll(chosen);
        chosen.forEach(each -> each.connection.close());
    }
}
