package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.ParallelTasks;
import io.rollcall.benchmarks.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** Puts one server under one kind of load for one window. */
public final class Pressure {
    private static final double CHANGES_A_SECOND = 10;

    private Pressure() {}

    /** The requests a second of a window, and the server's processor time for each. */
    public record Cost(double perSecond, double cpuMicros) {
        /** The figures in the order of the two rows that most measurements have. */
        public double[] figures() {
            return new double[] {perSecond, cpuMicros};
        }
    }

    /** Runs a closed loop. */
    public static Cost closed(Server server, int connections, Supplier<LoadRequest> requests, Duration time)
            throws IOException {
        return closed(server, Protocol.HTTP, connections, requests, time);
    }

    static Cost closed(Server server, Protocol protocol, int connections, Supplier<LoadRequest> requests, Duration time)
            throws IOException {
        try (Load load = new Load(List.of(server.port()), connections, protocol, requests)) {
            long before = server.cpuMillis();
            Load.Result result = load.throughput(time);
            return new Cost(result.perSecond(), (server.cpuMillis() - before) * 1_000.0 / result.requests());
        }
    }

    /** Sends each request once. */
    static Cost once(Server server, int connections, LoadRequest[] requests) throws IOException {
        long before = server.cpuMillis();
        long begin = System.nanoTime();
        Load.send(server.port(), connections, requests);
        return new Cost(
                requests.length * 1e9 / (System.nanoTime() - begin),
                (server.cpuMillis() - before) * 1_000.0 / requests.length);
    }

    /** Same as {@link #closed}, while another connection makes ten changes a second. Their cost is included. */
    public static Cost whileChanging(
            Server server,
            int connections,
            Supplier<LoadRequest> requests,
            Supplier<LoadRequest> changes,
            Duration time)
            throws IOException, InterruptedException {
        Callable<Cost> load = () -> closed(server, connections, requests, time);
        Callable<Cost> changing = () -> {
            atRate(server, 1, changes, CHANGES_A_SECOND, time);
            return new Cost(0, 0);
        };
        return ParallelTasks.run(List.of(load, changing)).get(0);
    }

    /** Sends requests at a fixed rate. */
    public static Load.Result atRate(
            Server server, int connections, Supplier<LoadRequest> requests, double rate, Duration time)
            throws IOException {
        try (Load load = new Load(server.port(), connections, requests)) {
            return load.atRate(rate, time);
        }
    }
}
