package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/** Measures the time from a registration at one node to the listener of a Rollcall client that watches another node. */
final class Watching implements AutoCloseable {
    private static final String APPLICATION = "WATCHED";
    private static final double RATE = 20;
    private static final long LATE_NANOS = 2_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Server writeAt;
    private final RegistryClient client;
    private final Sightings seen = new Sightings();
    private int next;

    Watching(Server writeAt, Server watched) throws IOException {
        this.writeAt = writeAt;
        client = RegistryClient.start(ClientSettings.builder()
                .server("http://127.0.0.1:" + watched.port() + "/eureka/")
                .build());
        Pace.await("the client to watch " + watched.name(), TIMEOUT, Duration.ofMillis(10), client::isWatching);
        client.listen(APPLICATION, instances -> instances.forEach(instance -> seen.add(instance.id())));
    }

    /** Returns the times of one window. A late registration counts from the time when it was due. */
    Histogram measure(Duration time) throws IOException {
        int count = (int) (RATE * time.toMillis() / 1e3);
        int first = next;
        next += count;
        long[] from = new long[count];
        Histogram took = new Histogram(TIMEOUT.toNanos() * 2, 3);
        try (HttpConnection writing = writeAt.connect()) {
            long started = System.nanoTime();
            for (int i = 0; i < count; i++) {
                LoadRequest register = LoadRequest.register(instance(first + i));
                long due = started + (long) (i * 1e9 / RATE);
                Pace.until(due);
                long sent = System.nanoTime();
                from[i] = sent - due > LATE_NANOS ? due : sent;
                writing.ask(register.bytes()).expect(register.expected(), "a registration");
            }
            for (int i = 0; i < count; i++) {
                took.recordValue(seen.await(instance(first + i).id(), TIMEOUT) - from[i]);
            }
            for (int i = 0; i < count; i++) {
                writing.ask(LoadRequest.cancel(instance(first + i)).bytes()).expect(200, "a cancel");
            }
        }
        return took;
    }

    private static Instance instance(int number) {
        return Instances.up(APPLICATION, "watched-" + number).withLastDirtyTimestamp(Fleet.DIRTY);
    }

    @Override
    public void close() {
        client.close();
    }
}
