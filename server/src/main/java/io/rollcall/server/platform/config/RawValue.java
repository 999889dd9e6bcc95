package io.rollcall.server.platform.config;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value from one source, not yet parsed.
 *
 * @param text the value; null if the key has no value there and keeps its default
 * @param source where the value comes from, in words
 * @param comment the end of the text that looks like a comment; empty if there is none
 */
record RawValue(@Nullable String text, String source, String comment) {
    /** Group 1 is the comment. A {@code #} within quotes or within a word begins none. */
    private static final Pattern COMMENTED =
            Pattern.compile("(?s)(?:\"[^\"]*+\"|'[^']*+'|[^\"'\\s#][^\\s]*+|\\s++(?!#))*+((?:^|\\s++)#.*)");

    static RawValue of(String text, String source) {
        return new RawValue(text, source, "");
    }

    /** A key without a value. */
    static RawValue none(String source) {
        return new RawValue(null, source, "");
    }

    /**
     * Strips blanks and one pair of quotes from the value of an environment variable or a property. Files written
     * on Windows leave a carriage return at the end, and {@code docker run --env-file} keeps blanks, quotes and comments.
     */
    static RawValue typed(String raw, String source) {
        String text = raw.strip();
        Matcher commented = COMMENTED.matcher(text);
        return new RawValue(unquoted(text), source, commented.matches() ? commented.group(1) : "");
    }

    /** Like {@link #typed}, but a flag has no comment. */
    static RawValue ofFlag(String raw, String source) {
        return of(unquoted(raw.strip()), source);
    }

    private static String unquoted(String text) {
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        boolean quoted =
                text.length() > 1 && (first == '"' || first == '\'') && text.indexOf(first, 1) == text.length() - 1;
        return quoted ? text.substring(1, text.length() - 1) : text;
    }

    boolean isFromFile() {
        return source.startsWith("file ");
    }

    String withoutComment() {
        String whole = Objects.requireNonNullElse(text, "");
        return comment.isEmpty() ? whole : unquoted(whole.substring(0, whole.length() - comment.length()));
    }
}
