package io.rollcall.server.platform.logging;

import java.time.Duration;
import java.util.Locale;

/** Writes constants, times and the names of clients into sentences for people. */
public final class Words {
    private Words() {}

    /** Returns a constant of the API, such as {@code OUT_OF_SERVICE}, in words. */
    public static String words(String constant) {
        return printable(constant).toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns a time in its largest unit, such as {@code 5 min}, as the page does. */
    public static String time(Duration time) {
        if (time.toSeconds() < 120) {
            return Math.max(0, time.toSeconds()) + " s";
        }
        if (time.toMinutes() < 120) {
            return time.toMinutes() + " min";
        }
        return time.toHours() < 48 ? time.toHours() + " h" : time.toDays() + " d";
    }

    /** Returns a name as it is typed at a shell, in quotes if it needs them. */
    public static String argument(String name) {
        return name.matches("(?!=)[\\w.:@%+/,=-]+")
                ? name
                : "'" + printable(name).replace("'", "'\\''") + "'";
    }

    /** Replaces control characters, and those that change the direction of text or are invisible. */
    public static String printable(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(c -> shown.appendCodePoint(ControlCharacters.isPrintable(c) ? c : '?'));
        return shown.toString();
    }

    /** Adds a full stop unless the text has an end. The causes that nodes report may be questions. */
    public static String ended(String text) {
        return text.replaceFirst("[^.?]$", "$0.");
    }

    /** Returns a number with its noun, such as "1 instance" or "1,200 instances". */
    public static String counted(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
