package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writers of persistent entries that record each answer: committed, unchanged or unknown. Each writer has its own
 * entries and sends one request at a time. The possible states of each entry are therefore known: the last
 * acknowledged one, and those of later requests without an answer.
 */
public final class LedgerWriters implements AutoCloseable {
    /** Number of an entry that does not exist. */
    private static final int ABSENT = -1;

    private static final int ENTRIES_EACH = 5;
    /** One change in this number is a cancel. */
    private static final int CANCEL_EACH = 9;

    private static final Duration PAUSE = Duration.ofMillis(50);
    /** Exceeds the response time of any node that can answer. */
    private static final Duration WITHIN = Duration.ofSeconds(6);

    private final List<RollcallProcess> nodes;
    private final List<Writer> writers = new ArrayList<>();
    private final BackgroundTasks tasks;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final List<HttpAnswer> refused = new CopyOnWriteArrayList<>();
    private final List<String> odd = new CopyOnWriteArrayList<>();

    private final boolean lateIsPossible;

    /** When the latest committed change was requested, by {@link System#nanoTime}. */
    private final AtomicLong lastAskedNanos = new AtomicLong(System.nanoTime());

    /** Only its own task uses a writer until that task has ended. */
    private final class Writer {
        private final String name;
        private final Map<String, Set<Integer>> possible = new LinkedHashMap<>();
        private int at;
        private int number;

        Writer(int index, Map<String, LedgerEntry> shown) {
            name = "w" + index;
            at = index % nodes.size();
            for (int i = 0; i < ENTRIES_EACH; i++) {
                LedgerEntry entry = shown.get(name + "-" + i);
                int value = entry == null ? ABSENT : entry.number();
                possible.put(name + "-" + i, new LinkedHashSet<>(Set.of(value)));
            }
            number = shown.values().stream().mapToInt(LedgerEntry::number).max().orElse(0);
        }

        private void change() {
            number++;
            LedgerEntry entry = new LedgerEntry(name + "-" + number % ENTRIES_EACH, number);
            boolean cancel = number % CANCEL_EACH == 0;
            RollcallProcess node = nodes.get(at);
            long asked = System.nanoTime();
            HttpAnswer answer = cancel ? entry.cancel(node, WITHIN) : entry.put(node, WITHIN);
            Set<Integer> known = possible.getOrDefault(entry.id(), Set.of());
            int value = cancel ? ABSENT : number;
            if (answer.isGood() || (cancel && answer.status() == 404)) {
                if (!lateIsPossible) {
                    known.clear();
                }
                known.add(value);
                acknowledged.incrementAndGet();
                lastAskedNanos.set(asked);
                return;
            }
            if (answer.status() == 503 || answer.status() == 507) {
                refused.add(answer);
            } else if (answer.status() != 0) {
                odd.add(node + " answers " + answer);
            }
            if (answer.status() == 0 || !answer.detail().contains("nothing was changed")) {
                known.add(value);
            }
            at = (at + 1) % nodes.size();
        }
    }

    private LedgerWriters(
            int count, List<RollcallProcess> nodes, boolean lateIsPossible, Map<String, LedgerEntry> shown) {
        this.nodes = List.copyOf(nodes);
        this.lateIsPossible = lateIsPossible;
        for (int i = 0; i < count; i++) {
            writers.add(new Writer(i, shown));
        }
        tasks = new BackgroundTasks(count);
        writers.forEach(writer -> tasks.pausing(PAUSE, writer::change));
    }

    /** Creates writers that start at different nodes and continue at the next node that answers. */
    public static LedgerWriters at(List<RollcallProcess> nodes, int count) {
        return goingOn(nodes, count, Map.of());
    }

    /** Like {@link #at}, for entries that earlier writers have left in a known state. */
    public static LedgerWriters goingOn(List<RollcallProcess> nodes, int count, Map<String, LedgerEntry> shown) {
        return new LedgerWriters(count, nodes, false, shown);
    }

    /** Like {@link #at}, for delayed links: a change can be applied long after its writer has given up. */
    public static LedgerWriters overSlowLinks(List<RollcallProcess> nodes, int count) {
        return new LedgerWriters(count, nodes, true, Map.of());
    }

    public int acknowledged() {
        return acknowledged.get();
    }

    /** The answers with status 503 or 507. */
    public List<HttpAnswer> refused() {
        return refused;
    }

    public void awaitMore(int count) {
        int before = acknowledged();
        Eventually.until("writes go on", () -> acknowledged() >= before + count);
    }

    /** Waits for the commit of a change that is requested from now on. */
    public void awaitNext() {
        long now = System.nanoTime();
        Eventually.until("a new write is committed", () -> lastAskedNanos.get() - now > 0);
    }

    /** Starts no further requests, and waits for the running ones. */
    public void stop() {
        tasks.close();
    }

    /** Checks that all nodes have exactly the acknowledged entries, apart from {@code others}. */
    public void assertKept(ProcessCluster cluster, String... others) {
        Map<String, LedgerEntry> shown = LedgerEntry.awaitEqual(cluster.nodes);
        shown.keySet().removeAll(List.of(others));
        assertThat(differences(shown)).as(cluster::output).isEmpty();
        assertThat(odd).as(cluster::output).isEmpty();
    }

    /**
     * Compares the listed entries with the possible states of the written ones.
     *
     * @return the differences; empty if there are none
     */
    private List<String> differences(Map<String, LedgerEntry> shown) {
        List<String> wrong = new ArrayList<>();
        Set<String> unknown = new LinkedHashSet<>(shown.keySet());
        for (Writer writer : writers) {
            writer.possible.forEach((id, possible) -> {
                LedgerEntry entry = shown.get(id);
                int number = entry == null ? ABSENT : entry.number();
                if (!possible.contains(number)) {
                    wrong.add(id + " is " + number + " and may be " + possible);
                }
                unknown.remove(id);
            });
        }
        unknown.forEach(id -> wrong.add(id + " is the entry of no writer"));
        return wrong;
    }

    @Override
    public void close() {
        stop();
    }
}
