package io.rollcall.server.platform.logging;

import java.util.HexFormat;
import java.util.function.IntPredicate;

/** Escapes characters that can control a terminal, break a line, change the direction of text, or are invisible. */
public final class ControlCharacters {
    private ControlCharacters() {}

    public static boolean isPrintable(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }

    /** Returns a text as one printable line, with the escapes of JSON. */
    static String escape(String text) {
        return escape(text, ControlCharacters::isPrintable);
    }

    /**
     * Escapes the characters that a JSON writer leaves as they are: those from DEL on. They occur only inside strings,
     * so a document keeps its layout and its meaning. Half a surrogate pair is left to the charset, which replaces it:
     * some parsers refuse its escape.
     */
    public static String escapeInJson(String text) {
        return escape(text, c -> c < 0x7f || isPrintable(c) || Character.getType(c) == Character.SURROGATE);
    }

    private static String escape(String text, IntPredicate stays) {
        if (text.codePoints().allMatch(stays)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (stays.test(c)) {
                shown.appendCodePoint(c);
            } else {
                for (char unit : Character.toChars(c)) {
                    shown.append(escape(unit));
                }
            }
        });
        return shown.toString();
    }

    private static String escape(char unit) {
        return switch (unit) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(unit);
        };
    }
}
