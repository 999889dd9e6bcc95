package io.rollcall.benchmarks.crashes;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A process with a quarter of each application. Each instance listens on its port, and renews on a connection of its own.
 * For each renewal, the process prints the milliseconds since it was due, or {@link #FAILED}.
 */
public final class FleetPart {
    static final int PARTS = 4;
    static final String FAILED = "failed";
    static final Duration INTERVAL = Duration.ofSeconds(LeaseTerms.DEFAULT.renewalSeconds());

    /** The time-out that the manual advises for Eureka clients. */
    private static final int TIME_OUT_MILLIS = 2_000;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(16);

    private FleetPart() {}

    /** Takes the part's number and size, the instances' port, and the ports of the nodes. */
    public static void main(String[] arguments) throws IOException {
        int[] numbers = Stream.of(arguments).mapToInt(Integer::parseInt).toArray();
        int part = numbers[0];
        int size = numbers[1];
        int port = numbers[2];
        int[] nodes = Arrays.copyOfRange(numbers, 3, numbers.length);
        Fleet fleet = Fleet.of(PARTS * size);
        List<Instance> instances = IntStream.range(0, size)
                .mapToObj(i -> fleet.onLoopback(PARTS * i + part, port))
                .toList();
        Listeners.open(instances);
        FleetPart process = new FleetPart();
        long begin = System.nanoTime();
        for (int i = 0; i < size; i++) {
            Pace.until(begin + INTERVAL.toNanos() * i / size);
            Instance instance = instances.get(i);
            int node = nodes[i % nodes.length];
            process.threads.execute(() -> process.register(instance, node));
        }
    }

    private void register(Instance instance, int node) {
        try {
            HttpConnection connection = new HttpConnection(node);
            connection.ask(LoadRequest.register(instance).bytes()).expect(204, "a registration");
            connection.socket().setSoTimeout(TIME_OUT_MILLIS);
            renewLater(connection, LoadRequest.renew(instance));
        } catch (IOException failed) {
            System.err.println(failed);
        }
    }

    private void renewLater(HttpConnection connection, LoadRequest renewal) {
        long dueNanos = System.nanoTime() + INTERVAL.toNanos();
        var _ = threads.schedule(() -> renew(connection, renewal, dueNanos), INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void renew(HttpConnection connection, LoadRequest renewal, long dueNanos) {
        try {
            connection.ask(renewal.bytes()).expect(200, "a renewal");
            System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - dueNanos));
        } catch (IOException failed) {
            System.out.println(FAILED);
            System.err.println(failed);
        }
        renewLater(connection, renewal);
    }
}
