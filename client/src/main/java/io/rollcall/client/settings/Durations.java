package io.rollcall.client.settings;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses durations such as {@code 500ms}, {@code 1.5h}, {@code 1m30s}, {@code 2 hours} and {@code PT1M}, in any letter case. */
public final class Durations {
    private static final String AMOUNT = "([0-9]{1,9}(?:\\.[0-9]{1,3})?) ?";

    /** One group for each of {@link #UNITS}. */
    private static final Pattern PARTS = Pattern.compile(
            Stream.of("d|days?", "h|hrs?|hours?", "m|mins?|minutes?", "s|secs?|seconds?", "ms|milliseconds?")
                    .map(unit -> "(?:" + AMOUNT + "(?:" + unit + ") ?)?")
                    .collect(Collectors.joining("", "(?=[0-9])", "")),
            Pattern.CASE_INSENSITIVE);

    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS, ChronoUnit.MILLIS);

    private Durations() {}

    /**
     * Parses a duration such as {@code 30s}. It is never negative.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static Duration parse(String text) {
        Matcher parts = PARTS.matcher(text);
        if (!parts.matches()) {
            return iso8601(text);
        }
        Duration sum = Duration.ZERO;
        for (int i = 0; i < UNITS.size(); i++) {
            long thousandths = new BigDecimal(Objects.requireNonNullElse(parts.group(i + 1), "0"))
                    .movePointRight(3)
                    .longValue();
            sum = sum.plus(UNITS.get(i).getDuration().dividedBy(1_000).multipliedBy(thousandths));
        }
        return sum;
    }

    private static Duration iso8601(String text) {
        String refusal = "'" + text + "' is not a duration such as 30s";
        if (text.contains("-")) {
            throw new IllegalArgumentException(refusal);
        }
        try {
            return Duration.parse(text);
        } catch (DateTimeParseException wrong) {
            throw new IllegalArgumentException(refusal, wrong);
        }
    }

    /** Parses a duration. Throws IllegalArgumentException also if it is not within these bounds. */
    public static Duration parse(String text, Duration min, Duration max) {
        Duration duration = parse(text);
        if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
            throw new IllegalArgumentException(text + " is out of range");
        }
        return duration;
    }

    /** Throws an {@link IllegalArgumentException} that names the value, unless it is more than zero. */
    public static void requirePositive(String what, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(what + " " + duration + " is not more than zero");
        }
    }
}
