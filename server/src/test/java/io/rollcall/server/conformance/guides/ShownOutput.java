package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The output that a page shows below a command. The real output must have each of its lines, and may have more. Three
 * dots stand for any text. Times, and numbers that are a word of their own, may differ. So may the plural after a number.
 */
record ShownOutput(String text) {
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\S+");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern NOUN = Pattern.compile("([a-z]+?)s?([.,]?)");

    void assertIsIn(String real) {
        assertThat(text.lines()).isNotEmpty();
        text.lines()
                .forEach(line -> assertThat(real).as("has the line: %s", line).containsPattern(pattern(line)));
    }

    private static String pattern(String line) {
        StringJoiner pattern = new StringJoiner(" +", "(?m)^ *", " *$");
        String before = "";
        for (String word : line.strip().split(" +", -1)) {
            Matcher noun = NOUN.matcher(word);
            pattern.add(
                    NUMBER.matcher(before).matches() && noun.matches()
                            ? noun.group(1) + "s?" + Pattern.quote(noun.group(2))
                            : wordPattern(word));
            before = word;
        }
        return pattern.toString();
    }

    private static String wordPattern(String word) {
        for (Pattern varying : new Pattern[] {TIME, NUMBER}) {
            if (varying.matcher(word).matches()) {
                return varying.pattern();
            }
        }
        return Arrays.stream(word.split("\\.\\.\\.", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }
}
