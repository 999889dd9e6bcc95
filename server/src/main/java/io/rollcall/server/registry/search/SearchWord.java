package io.rollcall.server.registry.search;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A word of a search. Letter case does not matter. */
public final class SearchWord {
    private static final Pattern ESCAPED = Pattern.compile("[^a-z0-9._-]+");

    private final String text;
    /** The longest part of the word that has the same bytes in JSON; may be empty. */
    private final String plain;

    SearchWord(String word) {
        text = word.toLowerCase(Locale.ROOT);
        plain = Stream.of(ESCAPED.split(text)).reduce("", (a, b) -> a.length() >= b.length() ? a : b);
    }

    boolean isIn(String other) {
        return other.toLowerCase(Locale.ROOT).contains(text);
    }

    /** Whether a JSON document can contain the word. If not, the caller need not decode the document. */
    boolean mayBeIn(byte[] json) {
        return new String(json, StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT)
                .contains(plain);
    }

    @Override
    public String toString() {
        return text;
    }
}
