package io.rollcall.server.platform.config.checks;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.rules.ApplicationPatterns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The operator's rules for health checks. The first rule whose pattern matches the application applies. */
public record CheckRules(List<Rule> rules) {
    public static final String FORM =
            "PATTERN: tcp, http, https or none, with port=, path=, codes=, interval=, timeout=, healthy-after=,"
                    + " unhealthy-after=, header=NAME:VALUE, separated by semicolons";

    private static final int MAX_RULES = 1_000;
    private static final Pattern NAMES = Pattern.compile("[^\\s:;\"]{1,255}");
    private static final Pattern RULE = Pattern.compile("(?:[^;\"]++|\"[^\"]*+\")++");
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\")++");

    record Rule(String pattern, Optional<CheckSpec> check) {}

    /**
     * Parses the value of {@code health.checks}, such as {@code ORDERS-DB: tcp port=5432; WEB-*: http path=/health}.
     */
    public static CheckRules parse(String text) {
        List<Rule> rules = new ArrayList<>();
        if (text.chars().filter(c -> c == '"').count() % 2 != 0) {
            throw new IllegalArgumentException("a quotation mark is not closed");
        }
        for (String part : parts(RULE, text)) {
            if (part.isBlank()) {
                continue;
            }
            if (rules.size() == MAX_RULES) {
                throw new IllegalArgumentException("there are more than " + MAX_RULES + " rules");
            }
            try {
                rules.add(rule(part.strip()));
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException(
                        "in the rule '" + Excerpt.of(part.strip().replaceFirst("(?s)header=.*", "header=***"), 60)
                                + "' " + wrong.getMessage(),
                        wrong);
            }
        }
        return new CheckRules(List.copyOf(rules));
    }

    /** Returns valid rules with {@code ***} in place of the values of headers, which may be secrets. */
    public static String masked(String text) {
        return RULE.matcher(text)
                .replaceAll(rule -> Matcher.quoteReplacement(WORD.matcher(rule.group())
                        .replaceAll(word -> Matcher.quoteReplacement(maskedWord(word.group())))));
    }

    private static String maskedWord(String word) {
        String plain = word.replace("\"", "");
        return plain.startsWith("header=") ? plain.substring(0, plain.indexOf(':') + 1) + "***" : word;
    }

    private static Rule rule(String text) {
        int colon = text.indexOf(':');
        String names = text.substring(0, Math.max(0, colon)).strip();
        if (!NAMES.matcher(names).matches()) {
            throw new IllegalArgumentException(
                    "the application name before the colon is missing; write for example WEB-*: http");
        }
        List<String> words = parts(WORD, text.substring(colon + 1)).stream()
                .map(word -> word.replace("\"", ""))
                .toList();
        if (words.isEmpty()) {
            throw new IllegalArgumentException("the kind after the colon is missing: tcp, http, https or none");
        }
        return new Rule(
                InstanceKey.appName(names),
                check(words.get(0).toLowerCase(Locale.ROOT), words.subList(1, words.size())));
    }

    private static Optional<CheckSpec> check(String kind, List<String> settings) {
        if (kind.equals("none")) {
            if (!settings.isEmpty()) {
                throw new IllegalArgumentException("'none' has no settings");
            }
            return Optional.empty();
        }
        Map<String, String> values = new LinkedHashMap<>();
        boolean afterHeader = false;
        for (String setting : settings) {
            int equal = setting.indexOf('=');
            if (equal < 1 && afterHeader) {
                throw new IllegalArgumentException("header has a value with spaces, which needs quotation marks");
            }
            if (equal < 1) {
                throw new IllegalArgumentException("'" + Excerpt.of(setting) + "' is not a setting such as port=5432");
            }
            String name = setting.substring(0, equal);
            String value = setting.substring(equal + 1);
            afterHeader = name.equals("header");
            if (afterHeader) {
                String[] header = (value.indexOf(':') < 0 ? ":" : value).split(":", 2);
                name = CheckOptions.HEADER + header[0];
                value = header[1].strip();
            }
            if (values.put(name, value) != null) {
                throw new IllegalArgumentException(name + " is given twice");
            }
        }
        return Optional.of(new CheckOptions("", values).over(CheckSpec.of(kind)));
    }

    /** Returns the parts that match, which may contain separators between quotation marks. */
    private static List<String> parts(Pattern part, String text) {
        return part.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Explains the patterns that match nothing, or only what an earlier rule matches. */
    public List<String> mistakes() {
        List<String> patterns = rules.stream().map(Rule::pattern).toList();
        List<String> mistakes = new ArrayList<>(ApplicationPatterns.mistakes(patterns));
        for (int i = 1; i < patterns.size(); i++) {
            String later = patterns.get(i);
            patterns.subList(0, i).stream()
                    .filter(earlier ->
                            (later.contains("/") || !earlier.contains("/")) && Namespace.matches(earlier, later))
                    .findFirst()
                    .ifPresent(earlier -> mistakes.add("the rule for '" + Excerpt.of(later, 80)
                            + "' never applies, because '" + Excerpt.of(earlier, 80) + "' is first. Move it up"));
        }
        return mistakes;
    }

    /** The same text for every spelling of the same rules. It omits queries and the values of headers, which may be secrets. */
    public String withoutSecrets() {
        return describe(request -> request.path().split("\\?", 2)[0] + " "
                + new TreeSet<>(request.headers().keySet()));
    }

    /** Like {@link #withoutSecrets}, with those parts. */
    public String withSecrets() {
        return describe(request -> request.path() + " " + new TreeMap<>(request.headers()));
    }

    private String describe(Function<HttpCheckRequest, String> pathAndHeaders) {
        return rules.stream()
                .map(rule -> rule.pattern + ": "
                        + rule.check
                                .map(check -> List.of(
                                        check.kind(),
                                        check.port().orElse(0),
                                        pathAndHeaders.apply(check.request()),
                                        check.request().codes(),
                                        check.timing().interval(),
                                        check.timing().timeout(),
                                        check.thresholds().healthyAfter(),
                                        check.thresholds().unhealthyAfter()))
                                .orElse(List.of()))
                .collect(Collectors.joining("; "));
    }

    /** Whether a rule applies, also one with the kind {@code none}. */
    public boolean cover(String application) {
        return rules.stream().anyMatch(rule -> Namespace.matches(rule.pattern, application));
    }

    public Optional<CheckSpec> forApplication(String name) {
        for (Rule rule : rules) {
            if (Namespace.matches(rule.pattern, name)) {
                return rule.check;
            }
        }
        return Optional.empty();
    }
}
