package io.rollcall.server.platform.config.rules;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks the patterns of applications in settings. A name may contain nearly any character, so a mistyped
 * pattern is usually valid, and matches nothing.
 */
public final class ApplicationPatterns {
    private static final Pattern RULE = Pattern.compile("=|^[^:]*:$");
    private static final Pattern VARIABLE = Pattern.compile("(^|/)\\$|[{}]|\\$\\(|%\\w+%");
    private static final Pattern QUOTE = Pattern.compile("[\\[\\]\"'`\\p{Pi}\\p{Pf}\u201E]");
    private static final Pattern REGULAR_EXPRESSION = Pattern.compile("(^|/)\\.[*+]|[?%^|\\\\]");
    private static final Pattern SEPARATOR = Pattern.compile("[\\s\\p{Z},;\uFF0C\u3001\uFF1B]");

    private ApplicationPatterns() {}

    /** Returns the patterns in upper case. Blanks and semicolons separate them too, as they do in {@code fallback}. */
    public static List<String> parse(String text) {
        return ApplicationPattern.list(text.replaceAll("[\\s,;]+", " ").strip().replace(' ', ','));
    }

    /** Like {@link #parse}, but throws IllegalArgumentException for the first of the {@link #mistakes}. */
    public static List<String> parseStrictly(String text) {
        List<String> patterns = parse(text);
        List<String> mistakes = mistakes(patterns);
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(mistakes.get(0));
        }
        return patterns;
    }

    /** Says for each pattern that cannot be what its author meant why that is, and what to write instead. */
    public static List<String> mistakes(List<String> patterns) {
        return patterns.stream()
                .flatMap(pattern -> Stream.ofNullable(reason(pattern))
                        .map(why -> "the pattern '" + Excerpt.of(pattern, 80) + "' " + why))
                .toList();
    }

    private static @Nullable String reason(String pattern) {
        if (VARIABLE.matcher(pattern).find()) {
            return "looks like a variable that was not replaced. Write APP or NAMESPACE/APP, or set the variable and write ${NAME}";
        }
        if (QUOTE.matcher(pattern).find()) {
            return "has a bracket or quote, which counts as part of the name. Write the list as APP, NAMESPACE/APP";
        }
        if (RULE.matcher(pattern).find()) {
            String example =
                    pattern.matches("[^=/]+=[^=/]+") ? ", as in " + Excerpt.of(pattern.replace('=', '/'), 80) : "";
            return "has the form of a rule. Write NAMESPACE/APP" + example;
        }
        if (REGULAR_EXPRESSION.matcher(pattern).find()) {
            return "looks like a regular expression. Only * stands for other characters";
        }
        if (SEPARATOR.matcher(pattern).find()) {
            return "has a blank or a separator, which counts as part of the name. Give each name its own pattern";
        }
        String[] parts = pattern.split("/", -1);
        boolean hasForm = parts.length == 1
                || (parts.length == 2 && !parts[1].isEmpty() && Namespace.isName(parts[0].replace('*', '-')));
        return hasForm ? null : "is neither APP nor NAMESPACE/APP";
    }
}
