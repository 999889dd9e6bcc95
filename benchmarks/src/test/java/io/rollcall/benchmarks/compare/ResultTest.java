package io.rollcall.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.benchmarks.Spread;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultTest {
    private static final Row RATE = Row.more("renew", "requests/s", "by hand");
    private static final Row COST = Row.less("cpu", "µs", "by hand");

    @Test
    void the_median_of_an_even_number_of_rounds_is_the_mean_of_the_middle_two() {
        assertThat(Spread.of(List.of(9.0, 1.0, 5.0))).isEqualTo(new Spread(5, 1, 9));
        assertThat(Spread.of(List.of(4.0, 1.0, 2.0, 9.0))).isEqualTo(new Spread(3, 1, 9));
        assertThatThrownBy(() -> Spread.of(List.of())).hasMessageContaining("no round");
    }

    @Test
    void the_ratio_compares_neighbouring_rounds() {
        Result rates = RATE.measured(List.of(100.0, 10.0, 40.0), List.of(50.0, 2.0, 10.0));

        assertThat(rates.ratio()).contains(new Spread(4, 2, 5));
    }

    @Test
    void a_ratio_above_one_always_means_that_rollcall_is_better() {
        assertThat(RATE.measured(List.of(30.0), List.of(10.0))
                        .ratio()
                        .orElseThrow()
                        .median())
                .isEqualTo(3);
        assertThat(COST.measured(List.of(10.0), List.of(30.0))
                        .ratio()
                        .orElseThrow()
                        .median())
                .isEqualTo(3);
    }

    @Test
    void there_is_no_ratio_without_positive_figures_of_both_sides() {
        assertThat(COST.measured(List.of(10.0), List.of()).ratio()).isEmpty();
        assertThat(COST.measured(List.of(0.0), List.of(3.0)).ratio()).isEmpty();
    }

    @Test
    void the_order_of_the_sides_alternates() throws Exception {
        List<String> order = new ArrayList<>();

        List<Result> results = Rounds.of(List.of(RATE, COST), 3, (side, round) -> {
            order.add(round + side.name());
            return new double[] {round + 1, side == Side.ROLLCALL ? 2 : 8};
        });

        assertThat(order).containsExactly("0ROLLCALL", "0SPRING", "1SPRING", "1ROLLCALL", "2ROLLCALL", "2SPRING");
        assertThat(results.get(0).rollcall()).containsExactly(1.0, 2.0, 3.0);
        assertThat(results.get(1).ratio()).contains(new Spread(4, 4, 4));
    }

    @Test
    void a_window_must_return_one_figure_for_each_row() {
        assertThatThrownBy(() -> Rounds.of(List.of(RATE, COST), 1, (side, round) -> new double[] {1}))
                .hasMessageContaining("1 figures for 2 rows");
    }
}
