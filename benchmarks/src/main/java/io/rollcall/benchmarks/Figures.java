package io.rollcall.benchmarks;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** Prints figures with their aims and the current load average. */
public final class Figures {
    private Figures() {}

    public static void say(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }

    /** Prints a figure that should be below its aim. */
    public static void below(String what, double seen, double aim, String unit) {
        say(
                "%s: %.2f %s (aim: below %.0f %s): %s [load average %.1f]",
                what, seen, unit, aim, unit, seen < aim ? "met" : "MISSED", loadAverage());
    }

    public static double loadAverage() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    /** Returns a percentile of times in nanoseconds, in milliseconds. */
    public static double millis(Histogram nanos, double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e6;
    }

    /** Formats a number with zero to three decimals, the fewer the larger it is. */
    public static String digits(double number) {
        double size = Math.abs(number);
        return String.format(
                Locale.ROOT, size >= 100 ? "%.0f" : size >= 10 ? "%.1f" : size >= 0.1 ? "%.2f" : "%.3f", number);
    }

    /** Returns the number that the pattern's first group finds in the output of a tool. */
    public static double find(String output, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(output);
        if (!found.find()) {
            throw new IllegalStateException("found no " + pattern + " in:\n" + output);
        }
        return Double.parseDouble(found.group(1));
    }

    public static String list(List<Double> values) {
        return values.stream().map(Figures::digits).collect(Collectors.joining(", "));
    }
}
