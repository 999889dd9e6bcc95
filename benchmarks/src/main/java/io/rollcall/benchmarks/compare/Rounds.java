package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Turns;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Measures rows on both sides in turns. */
final class Rounds {
    private Rounds() {}

    /** @param window returns one figure for each row */
    static List<Result> of(List<Row> rows, int rounds, Turns.Window<Side, double[]> window)
            throws IOException, InterruptedException {
        List<List<double[]>> seen = Turns.measure(List.of(Side.values()), rounds, (side, round) -> {
            double[] figures = window.measure(side, round);
            if (figures.length != rows.size()) {
                throw new IllegalStateException(figures.length + " figures for " + rows.size() + " rows");
            }
            return figures;
        });
        return IntStream.range(0, rows.size())
                .mapToObj(row -> rows.get(row).measured(row(seen.get(0), row), row(seen.get(1), row)))
                .toList();
    }

    private static List<Double> row(List<double[]> rounds, int row) {
        return rounds.stream().map(figures -> figures[row]).toList();
    }
}
