package io.rollcall.client.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    private static final Example DEFAULT = Settings.defaults(Example.class);

    record Example(
            @Setting(value = "1500ms", meaning = "a duration")
            Duration pause,

            @Setting(value = "7", meaning = "a number") int tries,
            @Setting(value = "true", meaning = "a boolean") boolean enabled) {}

    @Test
    void the_defaults_are_those_of_the_declarations() {
        assertThat(DEFAULT).isEqualTo(new Example(Duration.ofMillis(1_500), 7, true));
    }

    @Test
    void a_copy_differs_in_one_component() {
        assertThat(Settings.with(DEFAULT, "tries", 8)).isEqualTo(new Example(Duration.ofMillis(1_500), 8, true));
        assertThatThrownBy(() -> Settings.with(DEFAULT, "trise", 8)).hasMessageContaining("trise");
    }

    @ParameterizedTest
    @CsvSource({
        "500ms, 500",
        "30S, 30000",
        "1m30s, 90000",
        "1m 30s, 90000",
        "1M, 60000",
        "1m1ms, 60001",
        "1h1s, 3601000",
        "1d, 86400000",
        "90min, 5400000",
        "2 hours, 7200000",
        "1.5h, 5400000",
        "0.001s, 1",
        "1 Day 2 hrs 1 minute 5 s, 93665000",
        "999999999.999d, 86399999999913600",
        "PT1M, 60000",
        "pt0.5s, 500",
        "P1DT1H, 90000000"
    })
    void a_duration_may_have_several_units_or_the_form_of_iso_8601(String text, long millis) {
        assertThat(Durations.parse(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "5",
                "s",
                "5 months",
                "-5s",
                "5w",
                "1,5s",
                "1.s",
                "9999999999s",
                "30s1m",
                "1m30",
                "PT-1S",
                "-PT1S",
                "P1M",
                "P"
            })
    void a_text_of_another_form_is_no_duration(String text) {
        assertThatThrownBy(() -> Durations.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
