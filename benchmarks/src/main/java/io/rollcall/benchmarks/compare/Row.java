package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Figures;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * A row of the table, without figures.
 *
 * @param name what is compared
 * @param unit unit of both figures
 * @param better which of two figures is better
 * @param how method of the measurement
 */
record Row(String name, String unit, Better better, String how) {
    /** Which of two figures is better. */
    enum Better {
        MORE,
        LESS
    }

    static Row more(String name, String unit, String how) {
        return new Row(name, unit, Better.MORE, how);
    }

    static Row less(String name, String unit, String how) {
        return new Row(name, unit, Better.LESS, how);
    }

    /** The figures of two rows: the median and the 99th percentile in milliseconds. */
    static double[] p50AndP99(Histogram nanos) {
        return new double[] {Figures.millis(nanos, 50), Figures.millis(nanos, 99)};
    }

    /** Adds the figures of all rounds. One list may be empty if that side has no such feature. */
    Result measured(List<Double> rollcall, List<Double> spring) {
        return new Result(this, List.copyOf(rollcall), List.copyOf(spring));
    }
}
