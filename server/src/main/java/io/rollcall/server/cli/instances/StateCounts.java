package io.rollcall.server.cli.instances;

import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.platform.logging.Words;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts each instance of an application once, in the groups and words of the web page. */
public final class StateCounts {
    static final String HELD = "held (suspected dead)";
    static final String REMEMBERED = "remembered (no heartbeat yet)";
    static final String UNCHECKED = "with a check that cannot run";

    private final Map<String, Integer> groups = new LinkedHashMap<>();

    StateCounts(Map<String, Integer> byStatus) {
        Stream.of(
                        "up",
                        "down",
                        "starting",
                        "out of service",
                        "unknown",
                        HELD,
                        ListedInstance.SKIPPED,
                        REMEMBERED,
                        UNCHECKED)
                .forEach(group -> groups.put(group, 0));
        byStatus.forEach((status, count) -> add(Words.words(status), count));
    }

    public static StateCounts of(ApplicationDocument application) {
        StateCounts counts = new StateCounts(Map.of("UP", application.omitted()));
        application.instances().forEach(instance -> counts.add(groupOf(instance), 1));
        return counts;
    }

    private static String groupOf(ListedInstance instance) {
        if (instance.skipped()) {
            return ListedInstance.SKIPPED;
        }
        if (!instance.status().equals("UP")) {
            return Words.words(instance.status());
        }
        if (instance.held()) {
            return HELD;
        }
        if (instance.remembered()) {
            return REMEMBERED;
        }
        return instance.checkProblem() == null ? "up" : UNCHECKED;
    }

    private void add(String group, int count) {
        groups.merge(group, count, Integer::sum);
    }

    /** Keeps the total even if {@code count} is too high, as when it comes from an earlier answer. */
    void move(int count, String from, String to) {
        int moved = Math.min(count, groups.getOrDefault(from, 0));
        add(from, -moved);
        add(to, moved);
    }

    public int total() {
        return groups.values().stream().reduce(0, Integer::sum);
    }

    /** Returns a text such as "2 up, 1 held without calls". */
    public String describe() {
        return groups.entrySet().stream()
                .filter(group -> group.getValue() > 0)
                .map(group -> group.getValue() + " " + group.getKey())
                .collect(Collectors.joining(", "));
    }
}
