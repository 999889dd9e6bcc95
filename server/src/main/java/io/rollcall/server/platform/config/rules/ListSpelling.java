package io.rollcall.server.platform.config.rules;

import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads YAML's spelling of a list, {@code ["*-DB", KAFKA]}, in a flag, a variable or a property. A YAML parser does not
 * fit, because it refuses {@code *-DB} after a shell has removed the quotes.
 */
public final class ListSpelling {
    /** Group 1 is a quoted item. Group 2 is a plain one, which may contain an IPv6 address in brackets. */
    private static final Pattern ITEM =
            Pattern.compile("\\s*+(?:(\"[^\"]*+\"|'[^']*+')\\s*+|((?:[^,\\[\\]]++|\\[[^\\[\\]]*+])*+))(?:,|\\z)");

    private ListSpelling() {}

    /** Returns the items without brackets and quotes, joined by the separator. Returns any other text unchanged. */
    public static String plain(String text, String separator) {
        boolean hasBrackets = text.startsWith("[") && text.endsWith("]");
        if (!hasBrackets && !separator.equals(",")) {
            return text;
        }
        String list = hasBrackets ? text.substring(1, text.length() - 1) : text;
        StringJoiner items = new StringJoiner(separator);
        boolean hasQuotes = false;
        Matcher item = ITEM.matcher(list);
        for (int at = 0; at < list.length(); at = item.end()) {
            if (!item.region(at, list.length()).lookingAt()) {
                return text;
            }
            if (item.group(1) != null) {
                hasQuotes = true;
                items.add(list.substring(item.start(1) + 1, item.end(1) - 1));
            } else if (!item.group(2).isEmpty()) {
                items.add(item.group(2).strip());
            }
        }
        return hasBrackets || hasQuotes ? items.toString() : text;
    }
}
