package io.rollcall.server.platform.config.rules;

import io.rollcall.client.wire.Namespace;
import java.util.Locale;

/**
 * The namespaces to which a rule of a setting applies.
 *
 * @param text a namespace in lower case, or the start of one and an asterisk
 */
public record NamespacePattern(String text) {
    /** Throws IllegalArgumentException if no namespace can match. */
    public static NamespacePattern parse(String written) {
        String text = written.strip().toLowerCase(Locale.ROOT);
        String start = text.endsWith("*") ? text.substring(0, text.length() - 1) : text;
        if (!text.equals("*") && !Namespace.isName(start)) {
            throw new IllegalArgumentException(Namespace.whyNoName(start));
        }
        return new NamespacePattern(text);
    }

    public boolean matches(String name) {
        return text.endsWith("*") ? name.regionMatches(0, text, 0, text.length() - 1) : name.equals(text);
    }

    /** Throws IllegalArgumentException if the pattern of an earlier rule matches all that this one does. */
    public void requireNotCoveredBy(NamespacePattern earlier) {
        if (earlier.matches(text)) {
            throw new IllegalArgumentException(
                    "the rule for " + this + " never applies, because " + earlier + " is first");
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
