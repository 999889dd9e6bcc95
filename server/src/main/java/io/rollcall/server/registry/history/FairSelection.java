package io.rollcall.server.registry.history;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Limits an application's list of events so that a flapping instance does not displace the events of the others. */
public final class FairSelection {
    private FairSelection() {}

    /**
     * Selects the newest event of each instance, then the second newest, and so on, up to {@code most} events. The
     * result keeps the order of the input.
     *
     * @param events oldest first
     */
    public static <T> List<T> newest(List<T> events, Function<T, String> instanceId, int most) {
        Map<String, Integer> counts = new HashMap<>();
        int[] ranks = new int[events.size()];
        for (int i = ranks.length - 1; i >= 0; i--) {
            ranks[i] = counts.merge(instanceId.apply(events.get(i)), 1, Integer::sum);
        }
        return IntStream.range(0, ranks.length)
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(i -> ranks[i]).thenComparing(Comparator.reverseOrder()))
                .limit(most)
                .sorted()
                .map(events::get)
                .toList();
    }
}
