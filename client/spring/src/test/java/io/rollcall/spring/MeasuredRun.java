package io.rollcall.spring;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Callers of the sample call two instances of the orders 50 times a second, while one joins, the other stops and
 * restarts, and the first one is killed. The shop calls through the reactive gateway and with a WebClient, the counter
 * through the servlet gateway and with OpenFeign. For each call, the orders call the shop with a RestClient.
 */
final class MeasuredRun implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    /** What an instance logs with its first request. */
    private static final Pattern FIRST_CALL = Pattern.compile("^(\\S+) .*Initializing Servlet");

    private final SampleProcesses processes;

    /** Those of the shop, of two orders and of the counter. */
    private final List<Integer> ports = Ports.free(4);
    /** When the registry first showed the orders at a port as UP. */
    private final Map<Integer, Instant> upSince = new ConcurrentHashMap<>();

    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();

    /**
     * What an event meant to the callers.
     *
     * @param firstCallMillis time until a new instance got a call, from when the registry showed it; -1 if none came
     * @param failures the calls that failed before the next event
     * @param failingMillis time from the start of the first of them to the end of the last one
     */
    record Outcome(String event, long firstCallMillis, List<SteadyCalls.Call> failures, long failingMillis) {
        @Override
        public String toString() {
            return event
                    + (firstCallMillis < 0 ? "" : ", first call after " + firstCallMillis + " ms")
                    + (", " + failures.size() + " failed calls within " + failingMillis + " ms");
        }
    }

    MeasuredRun(SampleProcesses processes) {
        this.processes = processes;
    }

    List<Outcome> outcomes() {
        RegistryClient registry = opened(processes.watcher());
        opened(registry.listen("ORDERS", this::shown));
        TestProcess shopProcess = opened(processes.application("shop", ports.get(0)));
        TestProcess first = opened(processes.application("orders", ports.get(1)));
        String expected = "1 tea for 3 EUR, from port " + ports.get(1);
        List<String> paths = List.of("/basket", "/orders/tea");
        opened(processes.application("counter", ports.get(3)));
        List<HttpTarget> callers = List.of(HttpTarget.at(ports.get(0)), HttpTarget.at(ports.get(3)));
        List<String> urls = new ArrayList<>();
        for (HttpTarget caller : callers) {
            for (String path : paths) {
                await("the answer: " + expected, () -> caller.get(path).text().equals(expected));
                urls.add(caller.url() + path);
            }
        }

        SteadyCalls calls = opened(new SteadyCalls(urls));
        TestProcess joined = join("joins", ports.get(2), calls);
        leave("is stopped cleanly", calls, () -> stop(first));
        join("is restarted", ports.get(1), calls);
        leave("is killed", calls, joined::kill);

        stop(shopProcess);
        await("the end of the shop's entry", () -> registry.application("SHOP").isEmpty());
        return outcomes;
    }

    private <T extends AutoCloseable> T opened(T closeable) {
        open.add(0, closeable);
        return closeable;
    }

    private void shown(List<Instance> orders) {
        Set<Integer> up =
                orders.stream().map(instance -> instance.port().number()).collect(Collectors.toSet());
        upSince.keySet().retainAll(up);
        up.forEach(port -> upSince.putIfAbsent(port, Instant.now()));
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                // The shop refuses connections until it has started.
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(condition);
    }

    /** Stops a process cleanly, which takes longer on a busy machine than {@link TestProcess#stop} allows. */
    private static void stop(TestProcess process) {
        process.signal("TERM");
        process.awaitEnd(PATIENCE);
    }

    private TestProcess join(String event, int port, SteadyCalls calls) {
        long start = System.nanoTime();
        TestProcess orders = opened(processes.application("orders", port));
        await("the registration of port " + port, () -> upSince.containsKey(port));
        OffsetDateTime firstCall =
                OffsetDateTime.parse(orders.awaitLine(FIRST_CALL, PATIENCE).group(1));
        // The instance may be called before this test knows of the registration.
        Duration wait = Duration.between(Objects.requireNonNull(upSince.get(port)), firstCall.toInstant());
        await(
                "an answer from port " + port,
                () -> calls.since(start).stream().anyMatch(call -> call.answer().endsWith("from port " + port)));
        outcomes.add(outcome(event, Math.max(0, wait.toMillis()), start, calls));
        return orders;
    }

    private void leave(String event, SteadyCalls calls, Runnable how) {
        long start = System.nanoTime();
        how.run();
        // Enough for every caller to meet the instance that is gone.
        long gone = System.nanoTime();
        await("more calls", () -> calls.since(gone).size() > 200);
        outcomes.add(outcome(event, -1, start, calls));
    }

    private static Outcome outcome(String event, long firstCallMillis, long start, SteadyCalls calls) {
        List<SteadyCalls.Call> failures =
                calls.since(start).stream().filter(SteadyCalls.Call::failed).toList();
        long failing = failures.isEmpty()
                ? 0
                : failures.get(failures.size() - 1).endedNanos()
                        - failures.get(0).sentNanos();
        return new Outcome(event, firstCallMillis, failures, failing / 1_000_000);
    }

    /** Ends the processes, the last one first. */
    @Override
    public void close() {
        for (AutoCloseable closeable : open) {
            try {
                closeable.close();
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        }
    }
}
