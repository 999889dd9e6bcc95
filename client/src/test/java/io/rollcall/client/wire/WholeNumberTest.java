package io.rollcall.client.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.math.RoundingMode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WholeNumberTest {
    @ParameterizedTest
    @CsvSource({
        "8080, 8080, 8080",
        "' 90 ', 90, 90",
        "8080.0, 8080, 8080",
        "9e1, 90, 90",
        "1.7E+12, 1700000000000, 1700000000000",
        "1700000000000.25, 1700000000000, 1700000000001",
        "9223372036854775807, 9223372036854775807, 9223372036854775807",
        "9223372036854775806.5, 9223372036854775806, 9223372036854775807",
        "2.5, 2, 3",
        "0.5, 0, 1",
        "0.0, 0, 0",
        "-0.5, -1, 0",
        "1e-999999999, 0, 1",
        "-1e-999999999, -1, 0",
    })
    void a_fraction_is_rounded_as_the_field_needs_it(String text, long down, long up) {
        assertThat(WholeNumber.read(text, RoundingMode.FLOOR)).hasValue(down);
        assertThat(WholeNumber.read(text, RoundingMode.CEILING)).hasValue(up);
    }

    @ParameterizedTest
    @ValueSource(strings = {"8080.5", "1e-1", "1e-999999999"})
    void a_field_that_takes_no_fraction_refuses_one(String text) {
        assertThat(WholeNumber.read(text, RoundingMode.UNNECESSARY)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "x",
                "1x",
                "0x10",
                "1,5",
                "1.5.1",
                "e",
                ".",
                "NaN",
                "Infinity",
                "90.0f",
                "9223372036854775808",
                "9223372036854775808.0",
                "1e19",
            })
    void text_that_is_no_number_or_too_large_gives_no_value(String text) {
        assertThat(WholeNumber.read(text, RoundingMode.FLOOR)).isEmpty();
    }

    @Test
    void a_huge_exponent_and_a_long_text_cost_no_time() {
        String digits = "9".repeat(1 << 20);
        long before = cpuNanos();
        for (int i = 0; i < 1_000; i++) {
            assertThat(WholeNumber.read("1e999999999", RoundingMode.FLOOR)).isEmpty();
            assertThat(WholeNumber.read("1e-2147483000", RoundingMode.CEILING)).hasValue(1);
            assertThat(WholeNumber.read("1e99999999999", RoundingMode.FLOOR)).isEmpty();
        }
        assertThat(WholeNumber.read(digits + ".5", RoundingMode.FLOOR)).isEmpty();
        assertThat(WholeNumber.read("0." + digits, RoundingMode.FLOOR)).isEmpty();
        assertThat(Duration.ofNanos(cpuNanos() - before)).isLessThan(Duration.ofSeconds(5));
    }

    /** Does not advance while the thread waits for a processor. */
    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
