package io.rollcall.benchmarks.day;

import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** What the clients of one cluster have met in a round. Only their loop may change it. */
final class Tally {
    /** The times of the requests that got the expected status, by their name. */
    private final Map<String, Histogram> nanos = new TreeMap<>();

    /** The number of the other requests, by their name. */
    private final Map<String, Integer> failures = new TreeMap<>();

    /** Requests with a wrong or no answer, and connections that a server has closed. */
    private final Map<String, Integer> faults = new TreeMap<>();

    Histogram nanos(String request) {
        return nanos.computeIfAbsent(request, name -> new Histogram(3));
    }

    void fail(String request, String outcome) {
        failures.merge(request, 1, Integer::sum);
        fault(request + " got " + outcome);
    }

    /** Returns how many of the requests with this name have failed, such as "3 of 100". */
    String failed(String request) {
        int failed = failures.getOrDefault(request, 0);
        return failed + " of " + (failed + nanos(request).getTotalCount());
    }

    void fault(String what) {
        faults.merge(what, 1, Integer::sum);
    }

    /** The number of each kind of fault. */
    Map<String, Integer> faults() {
        return faults;
    }
}
