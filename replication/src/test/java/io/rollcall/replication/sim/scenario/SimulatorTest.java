package io.rollcall.replication.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Trace;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs many seeds. {@code -Dseeds=10000} sets their number, and {@code -Dseed=4711} the first one. */
class SimulatorTest {
    private static final int USUAL_SEEDS = 500;

    @Test
    void whatever_happens_the_rules_hold() {
        int count = Integer.getInteger("seeds", USUAL_SEEDS);
        long first = Long.getLong("seed", 0);
        long start = System.nanoTime();
        Seeds.Outcome outcome = Seeds.run(first, count);
        double seconds = (System.nanoTime() - start) / 1e9;
        outcome.failure().ifPresent(failure -> {
            throw new AssertionError(failure.explained(), failure.broken());
        });
        System.out.printf(
                Locale.ROOT,
                "%d seeds from %d in %.1f s: %d events, %d requests between nodes%n",
                outcome.runs(),
                first,
                seconds,
                outcome.events(),
                outcome.requests());
        outcome.counters().forEach((name, times) -> System.out.printf(Locale.ROOT, "%12d  %s%n", times, name));
        if (count >= USUAL_SEEDS) {
            Map<String, Long> counters = new TreeMap<>(outcome.counters());
            // This test has no Eureka server; MixedSimulatorTest does.
            counters.remove(ReplicationCounter.HEARD_BESIDE_HOME.label());
            // No client changes its address in this test; one in RegisterTest does.
            counters.remove(ReplicationCounter.ADDRESS_IGNORED.label());
            // Holds have no time limit by default; RolloutHistoriesTest sets one.
            counters.remove(ReplicationCounter.HOLD_EXPIRED.label());
            // The server counts these refusals, before they reach the replica.
            counters.remove(ReplicationCounter.REFUSED_FULL.label());
            assertThat(counters)
                    .allSatisfy((name, times) ->
                            assertThat(times).as("how often %s fired", name).isPositive());
        }
    }

    @Test
    void one_seed_gives_one_run() {
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(fingerprint(seed)).isEqualTo(fingerprint(seed));
        }
    }

    private static Map<String, Long> run(long seed, Trace trace) {
        return Scenario.run(seed, trace).counters();
    }

    private static String fingerprint(long seed) {
        Trace trace = Trace.keeping(1);
        Map<String, Long> counters = run(seed, trace);
        return trace.fingerprint() + ", " + counters;
    }
}
