package io.rollcall.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures several sides in turns, so that other work on the machine affects all of them. */
public final class Turns {
    private Turns() {}

    /** Measures one window of one side. */
    @FunctionalInterface
    public interface Window<S, F> {
        F measure(S side, int round) throws IOException, InterruptedException;
    }

    /**
     * Returns the figures of each side, by round. The order changes with each round, so that a machine that slows down
     * favours no side.
     */
    public static <S, F> List<List<F>> measure(List<S> sides, int rounds, Window<S, F> window)
            throws IOException, InterruptedException {
        List<List<F>> figures = new ArrayList<>();
        sides.forEach(side -> figures.add(new ArrayList<>()));
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < sides.size(); i++) {
                int turn = (round + i) % sides.size();
                figures.get(turn).add(window.measure(sides.get(turn), round));
            }
        }
        return figures;
    }

    /** The same, after some rounds that do not count. The window gets the numbers of all rounds. */
    public static <S, F> List<List<F>> afterWarmUp(List<S> sides, int warmUps, int rounds, Window<S, F> window)
            throws IOException, InterruptedException {
        return measure(sides, warmUps + rounds, window).stream()
                .map(figures -> figures.subList(warmUps, figures.size()))
                .toList();
    }
}
