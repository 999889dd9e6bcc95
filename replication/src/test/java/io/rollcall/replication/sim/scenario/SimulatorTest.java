package io.rollcall.replication.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.Repetitions;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Trace;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator. {@code -Dseeds=10000} sets the number of seeds, and {@code -Dseed=4711} the first one. */
class SimulatorTest {
    private static Seeds.Outcome run(int count) {
        Seeds.Outcome outcome = Seeds.run(Long.getLong("seed", 0), count);
        outcome.failure().ifPresent(failure -> {
            throw new AssertionError(failure.explained(), failure.broken());
        });
        return outcome;
    }

    @Test
    void the_rules_hold_under_random_faults() {
        int count = Integer.getInteger("seeds", 4);
        assertThat(run(count).runs()).isEqualTo(count);
    }

    @Test
    @Tag("system")
    void the_rules_hold_in_enough_runs_to_use_every_mechanism() {
        Seeds.Outcome outcome = run(Math.max(500, Integer.getInteger("seeds", 0)));
        System.out.println(outcome);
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

    @Test
    void one_seed_gives_one_run() {
        for (long seed = 1; seed <= Repetitions.of(1); seed++) {
            assertThat(fingerprint(seed)).isEqualTo(fingerprint(seed));
        }
    }

    private static String fingerprint(long seed) {
        Trace trace = Trace.keeping(1);
        Map<String, Long> counters = Scenario.run(seed, trace).counters();
        return trace.fingerprint() + ", " + counters;
    }
}
