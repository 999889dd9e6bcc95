package io.rollcall.replication.sim.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.sim.rules.RuleBroken;
import io.rollcall.replication.sim.scenario.Seeds;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Rollcall nodes beside old Eureka servers, with many seeds. {@code -Dmixed.seeds=5000} sets the number of runs, and
 * {@code -Dseed=4711} the first seed.
 */
class MixedSimulatorTest {
    private static final int USUAL_SEEDS = 100;

    @Test
    void whatever_happens_between_old_servers_and_ours_they_come_to_agree() {
        int count = Integer.getInteger("mixed.seeds", USUAL_SEEDS);
        long first = Long.getLong("seed", 0);
        long start = System.nanoTime();
        List<MixedScenario.Report> reports = LongStream.range(first, first + count)
                .parallel()
                .mapToObj(MixedSimulatorTest::run)
                .toList();
        long events = reports.stream().mapToLong(MixedScenario.Report::events).sum();
        long items = reports.stream().mapToLong(MixedScenario.Report::items).sum();
        Map<String, Long> counters = new TreeMap<>();
        reports.forEach(report -> report.counters().forEach((name, times) -> counters.merge(name, times, Long::sum)));
        System.out.printf(
                Locale.ROOT,
                "%d seeds from %d beside old servers in %.1f s: %d events, %d items between old and new%n%s%n",
                count,
                first,
                (System.nanoTime() - start) / 1e9,
                events,
                items,
                counters);
        assertThat(items).isPositive();
        if (count >= USUAL_SEEDS) {
            for (ReplicationCounter mechanism :
                    List.of(ReplicationCounter.HEARD_BESIDE_HOME, ReplicationCounter.REFUTED)) {
                assertThat(counters.get(mechanism.label()))
                        .as("how often %s fired", mechanism)
                        .isPositive();
            }
        }
    }

    private static MixedScenario.Report run(long seed) {
        try {
            return MixedScenario.run(seed, Trace.off());
        } catch (RuleBroken | RuntimeException broken) {
            throw new AssertionError(Seeds.explained(seed, trace -> MixedScenario.run(seed, trace)), broken);
        }
    }
}
