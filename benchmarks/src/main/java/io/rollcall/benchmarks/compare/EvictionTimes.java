package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.Pace;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Kills the processes of instances one after another, and measures how long any node still shows each. */
final class EvictionTimes {
    /** The kills fall at different moments of a server's periodic work. */
    private static final Duration INTERVAL = Duration.ofSeconds(13);
    /** A Eureka server evicts after twice the lease and up to a minute. */
    private static final Duration TIMEOUT = Duration.ofSeconds(330);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private EvictionTimes() {}

    /**
     * Returns the seconds from each kill until no node shows the instance. An instance is killed right after a renewal.
     *
     * @param nodes the nodes of one side; the instances register with the first
     */
    static List<Double> of(List<Server> nodes, int count) throws IOException {
        List<Long> killed = new ArrayList<>();
        Map<Integer, Double> gone = new TreeMap<>();
        long started = System.nanoTime();
        while (gone.size() < count) {
            long now = System.nanoTime();
            if (killed.size() < count && now - started >= INTERVAL.toNanos() * killed.size()) {
                killed.add(registerAndKill(nodes.get(0), killed.size()));
            }
            for (int i = 0; i < killed.size(); i++) {
                int number = i;
                if (!gone.containsKey(i) && nodes.stream().allMatch(node -> isGone(node, number))) {
                    gone.put(i, (System.nanoTime() - killed.get(i)) / 1e9);
                }
            }
            if (now - started > TIMEOUT.toNanos()) {
                throw new IOException(
                        nodes.get(0).name() + " still shows " + (count - gone.size()) + " killed instances");
            }
            Pace.pause(POLL_INTERVAL);
        }
        return List.copyOf(gone.values());
    }

    private static long registerAndKill(Server node, int number) throws IOException {
        ProcessBuilder program = Jvm.command(
                List.of("-Xmx64m", "-XX:TieredStopAtLevel=1"), KilledInstance.class, "" + node.port(), "" + number);
        try (TestProcess process = TestProcess.start(program, line -> {})) {
            process.awaitLine(KilledInstance.REGISTERED, Duration.ofMinutes(1));
            if (isGone(node, number)) {
                throw new IOException("a registered instance is not visible");
            }
            process.kill();
            return System.nanoTime();
        }
    }

    private static boolean isGone(Server node, int number) {
        int status = node.status(HttpConnection.get(LoadRequest.path(KilledInstance.instance(number))));
        if (status != 200 && status != 404) {
            throw new IllegalStateException("a read was answered " + status);
        }
        return status == 404;
    }
}
