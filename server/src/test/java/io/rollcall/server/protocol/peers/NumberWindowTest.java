package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.random.Repetitions;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NumberWindowTest {
    private static final long WIDTH = NumberWindow.WIDTH;

    static Stream<Arguments> sequences() {
        return Stream.of(
                sequence("a number can be used once", "+-++--", 1, 1, 3, 2, 3, 2),
                sequence(
                        "the window ends at its oldest number",
                        "+-+-",
                        5_000,
                        5_000 - WIDTH,
                        5_001 - WIDTH,
                        5_001 - WIDTH),
                sequence(
                        "a number stays used when the window moves on",
                        "++-+-+",
                        10,
                        9 + WIDTH,
                        10,
                        10 + WIDTH,
                        10,
                        11),
                sequence("skipped numbers can be used later", "+++", 1, 1 + 10 * WIDTH, 10 * WIDTH),
                sequence("zero and negative numbers are refused", "---", 0, -1, Long.MIN_VALUE));
    }

    /** @param results a plus for each number that is accepted, and a minus for each that is refused */
    private static Arguments sequence(String name, String results, long... numbers) {
        return Arguments.argumentSet(name, results, numbers);
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void only_unused_numbers_in_the_window_are_accepted(String results, long[] numbers) {
        NumberWindow window = new NumberWindow();

        assertThat(LongStream.of(numbers).mapToObj(number -> window.take(number) ? "+" : "-"))
                .containsExactly(results.split(""));
    }

    @Test
    void random_sequences_give_the_same_result_as_a_set_of_used_numbers() {
        for (long seed : Repetitions.seeds(50)) {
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
