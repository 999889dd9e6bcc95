package io.rollcall.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.platform.config.checks.CheckSpec.Thresholds;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thresholds of health statuses, and the time between checks. */
class AdaptiveIntervalTest {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    @ParameterizedTest
    @CsvSource({
        // A new entry: one good result, or the threshold of bad ones.
        ", +, UP",
        ", -, ",
        ", --, ",
        ", ---, DOWN",
        ", --+, UP",
        // An entry that is UP.
        "UP, '', UP",
        "UP, --, UP",
        "UP, ---, DOWN",
        "UP, --+--, UP",
        "UP, --+---, DOWN",
        // An entry that is DOWN.
        "DOWN, '', DOWN",
        "DOWN, +, DOWN",
        "DOWN, ++, UP",
        "DOWN, +-+, DOWN",
        "DOWN, +-++, UP",
        "DOWN, ++--, UP",
        "DOWN, ++---, DOWN",
        // A stored status that no check sets is ignored.
        "OUT_OF_SERVICE, +, UP",
    })
    void a_health_status_changes_at_its_threshold(
            @Nullable InstanceStatus stored, String results, @Nullable InstanceStatus healthStatus) {
        HealthTally after = HealthTally.startingFrom(stored);
        for (int i = 0; i < results.length(); i++) {
            after = after.after(results.charAt(i) == '+', new Thresholds(2, 3));
        }

        assertThat(after.status()).isEqualTo(healthStatus);
    }

    @Test
    void results_that_contradict_the_health_status_shorten_the_delay_to_a_quarter() {
        AdaptiveInterval pace = AdaptiveInterval.of(INTERVAL);

        pace = pace.after(false);
        assertThat(pace.delay()).isEqualTo(Duration.ofSeconds(5));
        pace = pace.after(false);
        assertThat(pace.delay()).isEqualTo(Duration.ofMillis(2_500));
        pace = pace.after(false);
        assertThat(pace.delay()).isEqualTo(Duration.ofMillis(2_500));
        pace = pace.after(true);
        assertThat(pace.delay()).isEqualTo(INTERVAL);
    }

    @Test
    void many_agreeing_results_extend_the_delay_to_three_intervals() {
        AdaptiveInterval pace = AdaptiveInterval.of(INTERVAL);
        for (int i = 0; i < AdaptiveInterval.STEADY_RESULTS; i++) {
            pace = pace.after(true);
            assertThat(pace.delay()).isEqualTo(INTERVAL);
        }
        Duration before = pace.delay();
        for (int i = 0; i < 5; i++) {
            pace = pace.after(true);
            assertThat(pace.delay()).isGreaterThan(before);
            before = pace.delay();
        }
        for (int i = 0; i < 100; i++) {
            pace = pace.after(true);
        }
        assertThat(pace.delay()).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void the_first_contradicting_result_shortens_an_extended_delay_at_once() {
        AdaptiveInterval pace = AdaptiveInterval.of(INTERVAL);
        for (int i = 0; i < 100; i++) {
            pace = pace.after(true);
        }

        assertThat(pace.after(false).delay()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void jitter_is_a_tenth_to_either_side() {
        assertThat(AdaptiveInterval.jittered(INTERVAL, 0)).isEqualTo(Duration.ofSeconds(9));
        assertThat(AdaptiveInterval.jittered(INTERVAL, 0.5)).isEqualTo(INTERVAL);
        assertThat(AdaptiveInterval.jittered(INTERVAL, 1)).isEqualTo(Duration.ofSeconds(11));
    }
}
