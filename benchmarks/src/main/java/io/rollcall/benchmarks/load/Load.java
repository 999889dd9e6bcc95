package io.rollcall.benchmarks.load;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Sends requests over several connections from one thread. In a closed loop, each connection sends its next request
 * after the last answer, which measures throughput. At a fixed rate, latency counts from the time when a request was
 * due, so that a stalled server is charged with all requests that would have come in the meantime. A failed request
 * ends the load.
 */
public final class Load implements AutoCloseable {
    private static final long MILLISECOND = 1_000_000;
    private static final long MAX_LATENCY = Duration.ofMinutes(1).toNanos();
    private static final int DIGITS = 3;

    private final Selector selector = Selector.open();
    private final List<Exchange> senders = new ArrayList<>();

    private final List<Exchange> connections = new ArrayList<>();
    private final Supplier<LoadRequest> requests;
    private Duration timeout = Duration.ofSeconds(20);
    private long lastNanos;

    /**
     * The figures of a load.
     *
     * @param bytes total length of the answers' bodies
     * @param latency nanoseconds of each request
     */
    public record Result(double seconds, long bytes, Histogram latency) {
        public long requests() {
            return latency.getTotalCount();
        }

        public double perSecond() {
            return requests() / seconds;
        }
    }

    /** Sends to one server over HTTP. */
    public Load(int port, int connectionCount, Supplier<LoadRequest> requests) throws IOException {
        this(List.of(port), connectionCount, Protocol.HTTP, requests);
    }

    /**
     * Sends to several servers. Each sender uses the servers in turn, so that all get the same number of requests.
     *
     * @param requests creates each request just before it is sent
     */
    public Load(List<Integer> ports, int senderCount, Protocol protocol, Supplier<LoadRequest> requests)
            throws IOException {
        this.requests = requests;
        for (int i = 0; i < senderCount; i++) {
            List<Exchange> ring = new ArrayList<>();
            for (int k = 0; k < ports.size(); k++) {
                Exchange connection = protocol.open(ports.get((i + k) % ports.size()));
                connection.register(selector);
                ring.add(connection);
            }
            for (int k = 0; k < ring.size(); k++) {
                ring.get(k).next = ring.get((k + 1) % ring.size());
            }
            senders.add(ring.get(0));
            connections.addAll(ring);
        }
    }

    /** Sets the longest wait for an answer. */
    Load timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /** Sends each request once, in a closed loop. */
    public static void send(int port, int connectionCount, LoadRequest... requests) throws IOException {
        send(List.of(port), connectionCount, requests.length, number -> requests[number]);
    }

    /** Creates and sends the requests from 0 to {@code count} - 1, to the servers in turn. */
    public static void send(List<Integer> ports, int senderCount, int count, IntFunction<LoadRequest> request)
            throws IOException {
        AtomicInteger next = new AtomicInteger();
        try (Load load = new Load(ports, senderCount, Protocol.HTTP, () -> request.apply(next.getAndIncrement()))) {
            load.some(count);
        }
    }

    /** Supplies these requests in order, repeatedly. Thread-safe. */
    public static Supplier<LoadRequest> inTurns(LoadRequest... requests) {
        AtomicInteger next = new AtomicInteger();
        return () -> requests[next.getAndUpdate(i -> i + 1 == requests.length ? 0 : i + 1)];
    }

    /** Sends this number of requests. */
    public void some(int count) throws IOException {
        closedLoop(count, Long.MAX_VALUE);
    }

    public Result once() throws IOException {
        return closedLoop(1, Long.MAX_VALUE);
    }

    /** Sends requests in a closed loop. */
    public Result throughput(Duration time) throws IOException {
        return closedLoop(Long.MAX_VALUE, time.toNanos());
    }

    private Result closedLoop(long most, long nanos) throws IOException {
        Tally tally = new Tally();
        long started = System.nanoTime();
        lastNanos = started;
        long begun = 0;
        int inFlight = 0;
        for (Exchange connection : senders) {
            if (begun < most) {
                connection.begin(requests.get(), System.nanoTime());
                begun++;
                inFlight++;
            }
        }
        while (inFlight > 0) {
            for (Exchange done : select(1_000)) {
                long now = System.nanoTime();
                tally.add(done, now);
                if (begun < most && now - started < nanos) {
                    done.next.begin(requests.get(), now);
                    begun++;
                } else {
                    inFlight--;
                }
            }
        }
        return tally.result(System.nanoTime() - started);
    }

    /** Sends requests at a fixed rate, each by the next idle sender. */
    public Result atRate(double perSecond, Duration time) throws IOException {
        Tally tally = new Tally();
        ArrayDeque<Exchange> idle = new ArrayDeque<>(senders);
        long started = System.nanoTime();
        lastNanos = started;
        long count = (long) (perSecond * time.toNanos() / 1e9);
        long begun = 0;
        while (begun < count || idle.size() < senders.size()) {
            long due = started + (long) (begun / perSecond * 1e9);
            long now = System.nanoTime();
            while (begun < count && due <= now && !idle.isEmpty()) {
                idle.remove().begin(requests.get(), due);
                begun++;
                due = started + (long) (begun / perSecond * 1e9);
            }
            long wait = begun < count && !idle.isEmpty() ? due - System.nanoTime() : MILLISECOND * 1_000;
            if (wait > 0 && wait < MILLISECOND) {
                // A selector waits in whole milliseconds, and a busy loop would take a processor from the server.
                LockSupport.parkNanos(Math.min(wait, MILLISECOND / 10));
            }
            for (Exchange done : select(Math.max(wait / MILLISECOND, 0))) {
                tally.add(done, System.nanoTime());
                idle.add(done.next);
            }
        }
        return tally.result(System.nanoTime() - started);
    }

    /** Waits and returns the connections whose answers are complete. */
    private List<Exchange> select(long millis) throws IOException {
        int ready = millis == 0 ? selector.selectNow() : selector.select(millis);
        if (ready == 0) {
            if (System.nanoTime() - lastNanos > timeout.toNanos()) {
                throw new IOException("no answer for " + timeout.toSeconds() + " s");
            }
            return List.of();
        }
        lastNanos = System.nanoTime();
        List<Exchange> done = new ArrayList<>(ready);
        for (Iterator<SelectionKey> keys = selector.selectedKeys().iterator(); keys.hasNext(); ) {
            Exchange connection = (Exchange) keys.next().attachment();
            keys.remove();
            if (connection.advance()) {
                done.add(connection);
            }
        }
        return Collections.unmodifiableList(done);
    }

    private static final class Tally {
        private final Histogram latency = new Histogram(MAX_LATENCY, DIGITS);
        private long bytes;

        void add(Exchange done, long now) {
            bytes += done.bodyLength;
            latency.recordValue(Math.max(now - done.dueNanos, 0));
        }

        Result result(long nanos) {
            return new Result(nanos / 1e9, bytes, latency);
        }
    }

    @Override
    public void close() throws IOException {
        for (Exchange connection : connections) {
            connection.close();
        }
        selector.close();
    }
}
