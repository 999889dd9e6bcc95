package io.rollcall.replication.sim.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.sim.rules.RuleBroken;
import io.rollcall.replication.sim.scenario.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Rollcall nodes beside old Eureka servers, with many seeds. {@code -Dmixed.seeds=5000} sets the number of runs, and
 * {@code -Dseed=4711} the first seed.
 */
class MixedSimulatorTest {
    @Test
    void both_kinds_of_server_agree_after_random_faults() {
        assertThat(runAll(Integer.getInteger("mixed.seeds", 2)).stream()
                        .mapToLong(MixedScenario.Report::items)
                        .sum())
                .isPositive();
    }

    @Test
    @Tag("system")
    void they_agree_in_enough_runs_to_use_the_mechanisms_for_eureka_servers() {
        List<MixedScenario.Report> reports = runAll(Math.max(10, Integer.getInteger("mixed.seeds", 0)));
        for (ReplicationCounter mechanism : List.of(ReplicationCounter.HEARD_BESIDE_HOME, ReplicationCounter.REFUTED)) {
            assertThat(reports)
                    .as("runs in which %s fired", mechanism)
                    .anyMatch(report -> report.counters().getOrDefault(mechanism.label(), 0L) > 0);
        }
    }

    private static List<MixedScenario.Report> runAll(int count) {
        long first = Long.getLong("seed", 0);
        return LongStream.range(first, first + count)
                .parallel()
                .mapToObj(MixedSimulatorTest::run)
                .toList();
    }

    private static MixedScenario.Report run(long seed) {
        try {
            return MixedScenario.run(seed, Trace.off());
        } catch (RuleBroken | RuntimeException broken) {
            throw new AssertionError(Seeds.explained(seed, trace -> MixedScenario.run(seed, trace)), broken);
        }
    }
}
