package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NumberWindowTest {
    private final NumberWindow window = new NumberWindow();

    @Test
    void a_number_can_be_used_once() {
        assertThat(window.take(1)).isTrue();
        assertThat(window.take(1)).isFalse();
        assertThat(window.take(3)).isTrue();
        assertThat(window.take(2)).isTrue();
        assertThat(window.take(3)).isFalse();
        assertThat(window.take(2)).isFalse();
    }

    @Test
    void the_oldest_number_in_the_window_is_accepted_and_the_one_before_is_not() {
        long newest = 5_000;
        assertThat(window.take(newest)).isTrue();

        assertThat(window.take(newest - NumberWindow.WIDTH)).isFalse();
        assertThat(window.take(newest - NumberWindow.WIDTH + 1)).isTrue();
        assertThat(window.take(newest - NumberWindow.WIDTH + 1)).isFalse();
    }

    @Test
    void a_number_stays_used_when_the_window_moves_on_by_its_width() {
        assertThat(window.take(10)).isTrue();
        assertThat(window.take(10 + NumberWindow.WIDTH - 1)).isTrue();
        assertThat(window.take(10)).isFalse();
        assertThat(window.take(10 + NumberWindow.WIDTH)).isTrue();
        assertThat(window.take(10)).isFalse();
        assertThat(window.take(11)).isTrue();
    }

    @Test
    void skipped_numbers_can_be_used_later() {
        assertThat(window.take(1)).isTrue();
        assertThat(window.take(1 + 10L * NumberWindow.WIDTH)).isTrue();
        assertThat(window.take(10L * NumberWindow.WIDTH)).isTrue();
    }

    @Test
    void zero_and_negative_numbers_are_refused() {
        assertThat(window.take(0)).isFalse();
        assertThat(window.take(-1)).isFalse();
        assertThat(window.take(Long.MIN_VALUE)).isFalse();
    }

    @Test
    void random_sequences_give_the_same_result_as_a_set_of_used_numbers() {
        for (int seed = 0; seed < 50; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            NumberWindow walked = new NumberWindow();
            Set<Long> used = new HashSet<>();
            long newest = 0;
            for (int step = 0; step < 5_000; step++) {
                long reach = random.nextInt(20) == 0 ? 3L * NumberWindow.WIDTH : 30;
                long number = newest + random.nextLong(-reach, reach);
                boolean expected = number > 0 && number > newest - NumberWindow.WIDTH && !used.contains(number);

                assertThat(walked.take(number))
                        .as("seed %d, step %d: %d", seed, step, number)
                        .isEqualTo(expected);
                if (expected) {
                    used.add(number);
                    newest = Math.max(newest, number);
                }
            }
        }
    }
}
