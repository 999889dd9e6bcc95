package io.rollcall.server.platform.http.reply;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The value of the {@code Date} header. Grizzly's cached date stands still after the clock was set back. Thread-safe.
 */
public final class DateHeader {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private static final int SECONDS_FROM_END = "ss GMT".length();

    private final InstantSource wall;
    private volatile Formatted last = new Formatted(Long.MIN_VALUE, new byte[0]);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Formatted(long second, byte[] text) {}

    public DateHeader(InstantSource wall) {
        this.wall = wall;
    }

    /** The caller must not change the result. */
    byte[] now() {
        long second = wall.millis() / 1_000;
        Formatted date = last;
        if (date.second != second) {
            date = new Formatted(second, text(second, date));
            last = date;
        }
        return date.text;
    }

    /**
     * Runs the formatter only when the minute has changed, and otherwise replaces the two digits of the seconds. A
     * nearly idle node would otherwise run the formatter for almost every answer.
     */
    private static byte[] text(long second, Formatted before) {
        if (Math.floorDiv(second, 60) != Math.floorDiv(before.second, 60)) {
            return FORMAT.format(Instant.ofEpochSecond(second)).getBytes(StandardCharsets.US_ASCII);
        }

        byte[] text = before.text.clone();
        int ofMinute = Math.floorMod(second, 60);
        text[text.length - SECONDS_FROM_END] = (byte) ('0' + ofMinute / 10);
        text[text.length - SECONDS_FROM_END + 1] = (byte) ('0' + ofMinute % 10);
        return text;
    }
}
