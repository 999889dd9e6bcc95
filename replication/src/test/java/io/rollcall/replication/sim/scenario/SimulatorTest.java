package io.rollcall.replication.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Trace;
import io.rollcall.testkit.random.Repetitions;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator. {@code -Dseeds=10000} sets the number of seeds, and {@code -Dseed=4711} the first one. */
class SimulatorTest {
    /** Seeds in which the rarest mechanisms fire. If a change of the histories spoils them, the test tries others. */
    private static final long[] RARE_SEEDS = {42, 62, 85, 90, 124, 158, 196, 474};

    private static final int MOST_SEEDS = 1_000;

    private static final long FIRST = Long.getLong("seed", 0);

    private static Seeds.Outcome run(long first, int count) {
        Seeds.Outcome outcome = Seeds.run(first, count);
        outcome.failure().ifPresent(failure -> {
            throw new AssertionError(failure.explained(), failure.broken());
        });
        return outcome;
    }

    @Test
    void the_rules_hold_under_random_faults() {
        int count = Integer.getInteger("seeds", 2);
        assertThat(run(FIRST, count).runs()).isEqualTo(count);
    }

    @Test
    @Tag("system")
    @Tag("coverage")
    void the_rules_hold_in_enough_runs_to_use_every_mechanism() {
        int count = Math.max(40, Integer.getInteger("seeds", 0));
        Map<String, Long> counters = new TreeMap<>(run(FIRST, count).counters());
        // This test has no Eureka server; MixedSimulatorTest does.
        counters.remove(ReplicationCounter.HEARD_BESIDE_HOME.label());
        // No client changes its address in this test; one in RegisterTest does.
        counters.remove(ReplicationCounter.ADDRESS_IGNORED.label());
        // Holds have no time limit by default; RolloutHistoriesTest sets one.
        counters.remove(ReplicationCounter.HOLD_EXPIRED.label());
        // The server counts these refusals, before they reach the replica.
        counters.remove(ReplicationCounter.REFUSED_FULL.label());
        counters.remove(ReplicationCounter.REFUSED_NAMESPACE_FULL.label());
        counters.remove(ReplicationCounter.REFUSED_NEW_NAMESPACE.label());
        // Only the server has connections; its AllReadersTest uses them under faults.
        counters.remove(ReplicationCounter.DISCONNECTED.label());

        // No client registers as OUT_OF_SERVICE in this test; one in the server's TrueCausesTest does.
        counters.remove(ReplicationCounter.STATUS_IGNORED.label());

        PrimitiveIterator.OfLong more = LongStream.concat(
                        LongStream.of(RARE_SEEDS), LongStream.range(FIRST + count, FIRST + MOST_SEEDS))
                .iterator();
        while (counters.containsValue(0L) && more.hasNext()) {
            long seed = more.nextLong();
            run(seed, 1).counters().forEach((name, times) -> {
                if (times > 0 && counters.replace(name, 0L, times)) {
                    System.out.println(name + " fired only with the additional seed " + seed);
                }
            });
        }

        assertThat(counters)
                .allSatisfy((name, times) ->
                        assertThat(times).as("how often %s fired", name).isPositive());
    }

    /** A relay's late merge had made a dead home look alive. */
    @Test
    @Tag("system")
    void the_rules_hold_in_a_run_that_once_failed() {
        assertThat(run(3_002_872, 1).runs()).isOne();
    }

    /** A new node retires an instance's home, and then pulls a hold that was written beyond a partition. */
    @Test
    @Tag("system")
    void a_hold_ends_with_the_retired_writer_of_its_record() {
        assertThat(run(9_501_123, 1).runs()).isOne();
    }

    /** A node answers a renewal from an outdated last list, and then learns of a cancel of that older registration. */
    @Test
    @Tag("system")
    void an_instance_returns_after_the_cancel_of_its_remembered_registration() {
        assertThat(run(1_032_202_919, 1).runs()).isOne();
    }

    /** A paused node crashes just before the faults end, and its next process gets a delayed health check result. */
    @Test
    @Tag("system")
    void the_calm_begins_after_the_messages_that_a_pause_has_delayed() {
        assertThat(run(1_300_002_657, 1).runs()).isOne();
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
