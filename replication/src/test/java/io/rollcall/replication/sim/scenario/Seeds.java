package io.rollcall.replication.sim.scenario;

import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.sim.rules.RuleBroken;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs seeds, each in its own kernel, with one thread for each processor. */
public final class Seeds {
    private static final int TAIL = 60;
    private static final int LONGEST_LINE = 400;

    private Seeds() {}

    /** A seed that broke a rule. */
    record Failure(long seed, RuleBroken broken) {
        String explained() {
            return Seeds.explained(seed, trace -> runBoth(seed, trace)) + "\nreplay: " + replay(seed);
        }
    }

    /** Runs a failed seed again, and returns the broken rule and the last events before. */
    public static String explained(long seed, Consumer<Trace> run) {
        Trace trace = Trace.keeping(TAIL);
        String again = "a rule, and did not when it was run again: the run depends on something beside the seed";
        try {
            run.accept(trace);
        } catch (RuleBroken | RuntimeException second) {
            again = String.valueOf(second.getMessage());
        }
        StringBuilder text = new StringBuilder("seed " + seed + " broke " + again);
        for (String line : trace.tail()) {
            text.append('\n').append(line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "..." : line);
        }
        return text.toString();
    }

    /**
     * The combined result of many runs.
     *
     * @param counters the counters of all runs, added up
     * @param failure the lowest seed that broke a rule, among those that were run
     */
    record Outcome(long runs, Map<String, Long> counters, Optional<Failure> failure) {}

    static String replay(long seed) {
        return "mvn -pl replication -am test -Dtest=SimulatorTest -Dseeds=1" + " -Dseed=" + seed;
    }

    /** Runs the seeds until one breaks a rule. */
    static Outcome run(long first, int count) {
        AtomicReference<Failure> failure = new AtomicReference<>();
        AtomicLong runs = new AtomicLong();
        int workers = Math.min(count, Runtime.getRuntime().availableProcessors());
        AtomicLong next = new AtomicLong(first);
        Map<String, Long> counters = new ConcurrentSkipListMap<>();
        IntStream.range(0, workers).parallel().forEach(worker -> {
            for (long seed = next.getAndIncrement();
                    seed < first + count && failure.get() == null;
                    seed = next.getAndIncrement()) {
                try {
                    Scenario.Report report = runBoth(seed, Trace.off());
                    requireLongEnough(seed, report);
                    report.counters().forEach((name, times) -> counters.merge(name, times, Long::sum));
                    runs.incrementAndGet();
                } catch (RuleBroken broken) {
                    failure.accumulateAndGet(
                            new Failure(seed, broken),
                            (one, other) -> one == null || other.seed < one.seed ? other : one);
                }
            }
        });
        return new Outcome(runs.get(), counters, Optional.ofNullable(failure.get()));
    }

    private static Scenario.Report runBoth(long seed, Trace trace) {
        RestartScenario.run(seed, trace);
        return Scenario.run(seed, trace);
    }

    private static void requireLongEnough(long seed, Scenario.Report report) {
        if (report.events() < 300 || report.seconds() < 900) {
            throw new AssertionError("seed " + seed + " was over too soon: " + report);
        }
    }
}
