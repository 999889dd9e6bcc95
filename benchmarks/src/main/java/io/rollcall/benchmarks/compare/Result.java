package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A row with the figures of each round.
 *
 * @param rollcall one figure for each round
 * @param spring one figure for each round; empty if not measured
 */
record Result(Row row, List<Double> rollcall, List<Double> spring) {
    Optional<Spread> of(Side side) {
        List<Double> rounds = side == Side.ROLLCALL ? rollcall : spring;
        return rounds.isEmpty() ? Optional.empty() : Optional.of(Spread.of(rounds));
    }

    /**
     * How many times better Rollcall is. Compares neighbouring rounds, because other work on the machine affects both.
     */
    Optional<Spread> ratio() {
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < Math.min(rollcall.size(), spring.size()); i++) {
            double ours = rollcall.get(i);
            double theirs = spring.get(i);
            if (ours <= 0 || theirs <= 0) {
                return Optional.empty();
            }
            ratios.add(row.better() == Row.Better.MORE ? ours / theirs : theirs / ours);
        }
        return ratios.isEmpty() ? Optional.empty() : Optional.of(Spread.of(ratios));
    }
}
