package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.ParallelTasks;
import io.rollcall.benchmarks.Server;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Measures the time from a write at one node until another node shows it, at a fixed rate. The time starts when the
 * write was sent. If that was more than 2 ms late, because all threads were busy, it starts when the write was due.
 */
public final class Visibility {
    /** Registrations a second of {@link #ofNewcomers}. */
    public static final double RATE = 50;

    private static final int THREADS = 64;
    private static final long LATE_NANOS = 2_000_000;
    private static final long FAST_POLLING_NANOS = 50_000_000;
    private static final Duration FAST_POLL = Duration.ofNanos(500_000);
    private static final Duration SLOW_POLL = Duration.ofMillis(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Fleet NEWCOMERS = new Fleet(1, 1_000_000);

    private final Server writeAt;
    private final Server readAt;
    private final Histogram fromSent = new ConcurrentHistogram(TIMEOUT.toNanos() * 2, 3);
    private final AtomicInteger next = new AtomicInteger();

    private Visibility(Server writeAt, Server readAt) {
        this.writeAt = writeAt;
        this.readAt = readAt;
    }

    /**
     * Registers new instances, cancels them afterwards, and returns their times in nanoseconds.
     *
     * @param first number of the first instance: above 1,000 and not used by another window
     */
    public static Histogram ofNewcomers(Server writeAt, Server readAt, int first, Duration time)
            throws IOException, InterruptedException {
        int count = (int) (RATE * time.toMillis() / 1e3);
        List<Instance> instances = IntStream.range(first, first + count)
                .mapToObj(NEWCOMERS::instance)
                .toList();
        Visibility visibility = new Visibility(writeAt, readAt);
        long started = System.nanoTime() + 100_000_000;
        Callable<Boolean> task = () -> visibility.writeAndFollow(started, instances);
        ParallelTasks.run(Collections.nCopies(THREADS, task));
        Load.send(writeAt.port(), 4, instances.stream().map(LoadRequest::cancel).toArray(LoadRequest[]::new));
        return visibility.fromSent;
    }

    private boolean writeAndFollow(long started, List<Instance> instances) throws IOException {
        try (HttpConnection writing = writeAt.connect();
                HttpConnection reading = readAt.connect()) {
            for (int i = next.getAndIncrement(); i < instances.size(); i = next.getAndIncrement()) {
                long due = started + (long) (i * 1e9 / RATE);
                LoadRequest write = LoadRequest.register(instances.get(i));
                Pace.until(due);
                long sent = System.nanoTime();
                writing.ask(write.bytes()).expect(write.expected(), "a write");

                follow(reading, instances.get(i), sent);
                long seen = System.nanoTime();
                fromSent.recordValue(seen - (sent - due > LATE_NANOS ? due : sent));
            }
            return true;
        }
    }

    private void follow(HttpConnection reading, Instance instance, long sent) throws IOException {
        byte[] look = HttpConnection.get(LoadRequest.path(instance));
        while (true) {

            HttpAnswer answer = reading.ask(look);
            if (answer.status() != 404) {
                answer.expect(200, "a read");
                return;
            }
            long passed = System.nanoTime() - sent;
            if (passed > TIMEOUT.toNanos()) {
                throw new IOException(readAt.name() + " did not show " + instance.key() + " within " + TIMEOUT);
            }
            Pace.pause(passed < FAST_POLLING_NANOS ? FAST_POLL : SLOW_POLL);
        }
    }
}
