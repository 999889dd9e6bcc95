package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Polls servers continuously. Each ready server must list all expected instances at every poll; optionally, so must
 * every server that returns a list at all.
 */
public final class Watch implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final Map<ShowsInstances, Set<String>> expected = new ConcurrentHashMap<>();
    private final boolean readyOnly;

    private final Map<ShowsInstances, Integer> looks = new ConcurrentHashMap<>();
    private final List<String> losses = new CopyOnWriteArrayList<>();
    private final BackgroundTasks tasks = new BackgroundTasks(1);
    private final long start = System.nanoTime();

    public Watch(List<? extends ShowsInstances> servers, Set<String> expected) {
        this(servers, expected, BETWEEN_LOOKS);
    }

    public Watch(List<? extends ShowsInstances> servers, Set<String> expected, Duration betweenLooks) {
        this(servers, expected, true, betweenLooks);
    }

    /** Creates a watch that checks every list, whether the server is ready or not. */
    public static Watch ofEveryList(List<? extends ShowsInstances> servers, Set<String> expected) {
        return ofEveryList(servers, expected, BETWEEN_LOOKS);
    }

    public static Watch ofEveryList(
            List<? extends ShowsInstances> servers, Set<String> expected, Duration betweenLooks) {
        return new Watch(servers, expected, false, betweenLooks);
    }

    private Watch(
            List<? extends ShowsInstances> servers, Set<String> expected, boolean readyOnly, Duration betweenLooks) {
        servers.forEach(server -> expect(server, expected));
        this.readyOnly = readyOnly;
        tasks.pausing(betweenLooks, () -> this.expected.forEach(this::look));
    }

    /** From now on, this server must list these instances at every poll. */
    public void expect(ShowsInstances server, Set<String> ids) {
        expected.put(server, Set.copyOf(ids));
    }

    /** Stops checking this server. */
    public void forget(ShowsInstances server) {
        expected.remove(server);
    }

    private void look(ShowsInstances server, Set<String> ids) {
        if (readyOnly && !server.isReady()) {
            return;
        }
        Optional<Set<String>> shown = server.instances();
        Set<String> lost = new TreeSet<>(ids);
        shown.ifPresent(lost::removeAll);
        // Ignore a gap if the server has stopped being ready in the meantime.
        if (shown.isPresent() && (lost.isEmpty() || !readyOnly || server.isReady()) && expected.containsKey(server)) {
            if (!lost.isEmpty()) {
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
                losses.add("after " + millis + " ms " + server + " does not show " + lost.size() + ": " + lost);
            }
            looks.merge(server, 1, Integer::sum);
        }
    }

    /** Returns the missing instances so far, with the time. */
    public List<String> losses() {
        return losses;
    }

    /** Fails with the output of the servers if an instance was missing. */
    public void assertNothingLost(Supplier<String> output) {
        assertThat(losses)
                .withFailMessage(() -> String.join("\n", losses) + "\n" + output.get())
                .isEmpty();
    }

    /** Waits until more than this number of lists was compared for each server. */
    public void awaitLooks(int moreThan, Collection<? extends ShowsInstances> at) {
        at.forEach(server -> Eventually.until("lists of " + server, () -> looks.getOrDefault(server, 0) > moreThan));
    }

    @Override
    public void close() {
        tasks.close();
    }
}
