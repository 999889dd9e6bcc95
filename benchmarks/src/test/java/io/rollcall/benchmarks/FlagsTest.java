package io.rollcall.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.benchmarks.Flags.Default;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FlagsTest {
    /** The flags of this test. */
    public record Given(
            @Default("1,16") List<Integer> writers,
            @Default("/tmp") Path dataDir,
            @Default("usual") Fleet.Shape shape,
            @Default("usual") List<Fleet.Shape> others,
            @Default(value = "-Xmx1g -ea", separator = " ") List<String> jvm) {}

    private static Given read(String... arguments) {
        return Flags.read(Given.class, List.of(arguments), Map.of());
    }

    @Test
    void missing_flags_have_defaults() {
        Given given = read("--data-dir", "/data");

        assertThat(given.dataDir()).isEqualTo(Path.of("/data"));
        assertThat(given.writers()).containsExactly(1, 16);
        assertThat(given.jvm()).containsExactly("-Xmx1g", "-ea");
        assertThat(Flags.read(Given.class, List.of(), Map.of("--writers", "8")).writers())
                .as("a default of the command")
                .containsExactly(8);
    }

    @Test
    void further_spaces_in_a_list_have_no_effect() {
        Given given = read("--jvm", " -Xmx2g  -ea ", "--writers", "1, 2,");

        assertThat(given.jvm()).containsExactly("-Xmx2g", "-ea");
        assertThat(given.writers()).containsExactly(1, 2);
    }

    @Test
    void an_unknown_flag_or_a_missing_value_is_reported_with_all_flags() {
        for (String[] wrong : new String[][] {{"--writer", "1"}, {"--data-dir"}}) {
            assertThatThrownBy(() -> read(wrong))
                    .hasMessageContainingAll(
                            wrong[0],
                            "--data-dir /tmp\n  --jvm -Xmx1g -ea\n  --others usual\n  --shape usual\n  --writers 1,16");
        }
    }

    @Test
    void a_missing_or_unknown_mode_is_reported_with_all_modes() {
        for (String[] wrong : new String[][] {{}, {"--help"}, {"renw", "--writers", "1"}}) {
            assertThatThrownBy(() -> Flags.readAfterMode(Given.class, wrong, "renew", "full"))
                    .isInstanceOf(Flags.UsageException.class)
                    .hasMessageEndingWith(": renew, full");
        }
    }

    @Test
    void a_choice_is_read_by_its_name_and_an_unknown_one_is_reported_with_all() {
        assertThat(read("--shape", "tiny").shape()).isEqualTo(Fleet.Shape.TINY);
        assertThatThrownBy(() -> read("--shape", "small"))
                .hasMessage("--shape small: use one of usual, tiny, huge, dubbo");
    }

    @Test
    void each_element_of_a_list_of_choices_is_checked() {
        assertThat(read("--others", "huge, tiny").others()).containsExactly(Fleet.Shape.HUGE, Fleet.Shape.TINY);
        assertThatThrownBy(() -> read("--others", "huge,small"))
                .hasMessage("--others small: use one of usual, tiny, huge, dubbo");
    }

    @Test
    void a_value_that_is_not_a_number_is_reported_with_its_flag() {
        assertThatThrownBy(() -> read("--writers", "1,many")).hasMessageContainingAll("--writers 1,many", "number");
    }
}
