package io.rollcall.benchmarks.day;

import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** What the clients of one cluster have met in a round. Only their loop may change it. */
final class Tally {
    final Histogram renewalNanos = new Histogram(3);

    /** Requests with a wrong or no answer, and connections that a server has closed. */
    private final Map<String, Integer> faults = new TreeMap<>();

    void fault(String what) {
        faults.merge(what, 1, Integer::sum);
    }

    /** The number of each kind of fault. */
    Map<String, Integer> faults() {
        return faults;
    }
}
