package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.rollcall.benchmarks.Pace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Clients that arrive evenly within 30 s, and then renew. After a failure, each waits ever longer. */
final class RenewingFleet implements AutoCloseable {
    static final int CONNECT_MILLIS = 3_000;

    private static final int REQUEST_MILLIS = 8_000;
    static final long INTERVAL_MILLIS = 30_000;
    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final EventLoop loop;
    private final List<FleetClient> clients;
    private final SplittableRandom random = new SplittableRandom(1);
    private final int port;
    private final long sinceNanos = System.nanoTime();
    private final Set<FleetClient> served = ConcurrentHashMap.newKeySet();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile @Nullable Throwable lastFailure;
    private volatile boolean isClosed;

    /** The seconds until a node has served each client once. */
    record Result(double seconds, int failedTries) {}

    RenewingFleet(EventLoop loop, List<FleetClient> clients, int port) {
        this.loop = loop;
        this.clients = clients;
        this.port = port;
        for (int i = 0; i < clients.size(); i++) {
            renewAfter(clients.get(i), i * INTERVAL_MILLIS / clients.size(), FIRST_PAUSE_MILLIS);
        }
    }

    private void renewAfter(FleetClient client, long millis, long pauseMillis) {
        var _ = loop.schedule(() -> renew(client, pauseMillis), millis, TimeUnit.MILLISECONDS);
    }

    private void renew(FleetClient client, long pauseMillis) {
        if (isClosed) {
            return;
        }

        var _ = client.renew(port)
                .orTimeout(REQUEST_MILLIS, TimeUnit.MILLISECONDS)
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure == null) {
                                served.add(client);
                                renewAfter(client, client.intervalMillis(), FIRST_PAUSE_MILLIS);
                            } else {
                                failures.incrementAndGet();
                                lastFailure = failure;
                                client.disconnect();
                                renewAfter(
                                        client,
                                        random.nextLong(pauseMillis / 2, pauseMillis),
                                        Math.min(2 * pauseMillis, INTERVAL_MILLIS));
                            }
                        },
                        loop);
    }

    Result awaitAll() throws IOException {

        try {
            Pace.await("all clients", PATIENCE, Duration.ofMillis(100), () -> served.size() == clients.size());
        } catch (IOException late) {
            throw new IOException("the node served only " + served.size() + " clients", lastFailure);
        }
        return new Result((System.nanoTime() - sinceNanos) / 1e9, failures.get());
    }

    @Override
    public void close() {
        isClosed = true;
        var _ = loop.submit(() -> clients.forEach(FleetClient::disconnect)).syncUninterruptibly();
    }
}
