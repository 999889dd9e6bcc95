package io.rollcall.server.platform.access.proof;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A condition on a {@link Proof}, written as {@code SOURCE:CLAIM=VALUE}. Immutable. */
public final class Condition {
    private static final Pattern FORM = Pattern.compile("([\\w.-]+):([^=]+)=(.*)", Pattern.DOTALL);
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\s\\p{Cntrl}]", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(app|ns|\\*)}");

    /** Matches any text, so no role may use it. A plain star within a value keeps its released meaning. */
    private static final String ANY = "{*}";

    /** Matches one word of a claim that has several, such as {@code scope}. */
    private static final Pattern ONE_WORD = Pattern.compile("\\{word:([^ ]+)}");

    /** The characters that a placeholder matches. They exclude stars and commas, so a claim cannot widen its role. */
    private static final String CHARACTER = "[A-Za-z0-9_-]";

    private final String text;
    private final String source;
    private final String claim;
    private final List<String> placeholders;
    private final Pattern values;
    private final String value;
    private final boolean matchesWords;

    private Condition(String text, String source, String claim, String written) {
        Matcher word = ONE_WORD.matcher(written);
        matchesWords = word.matches();
        value = matchesWords ? word.group(1) : written;
        this.text = text;
        this.source = source;
        this.claim = claim;
        placeholders = placeholders(value);
        require(
                placeholders.stream().distinct().count() == placeholders.size(),
                "a condition may have each placeholder only once");
        require(
                claim.length() <= Proof.LONGEST_CLAIM,
                "the name of a claim has at most " + Proof.LONGEST_CLAIM + " characters");
        boolean isCertificate = source.equals(Proof.CERTIFICATE);
        require(
                !isCertificate || Proof.CERTIFICATE_CLAIMS.contains(claim),
                "a certificate has the claims uri, dns and cn");
        values = Pattern.compile(
                value.equals("*") ? "(?s).+" : expression(value),
                isCertificate && claim.equals("dns") ? Pattern.CASE_INSENSITIVE : 0);
    }

    /** Whether a text has the form of a condition. A password hash never has this form. */
    public static boolean hasForm(String text) {
        return FORM.matcher(text).matches();
    }

    /** Parses a condition. An {@link IllegalArgumentException} does not repeat the text, which may be a password. */
    public static Condition parse(String text) {
        Matcher parts = FORM.matcher(text);
        require(
                parts.matches() && !parts.group(3).isEmpty(),
                "a condition has the form SOURCE:CLAIM=VALUE, such as certificate:cn=reports");
        require(
                !UNPRINTABLE.matcher(text).find(),
                "a condition has no spaces or control characters; write %20 for a space");
        return new Condition(
                text,
                parts.group(1),
                parts.group(2).replace("%20", " "),
                parts.group(3).replace("%20", " "));
    }

    private static List<String> placeholders(String text) {
        String rest = PLACEHOLDER.matcher(text).replaceAll("");
        require(
                !rest.contains("{") && !rest.contains("}"),
                "the only placeholders are {app} and {ns}, and {*} in a condition");
        return PLACEHOLDER.matcher(text).results().map(MatchResult::group).toList();
    }

    private static String expression(String value) {
        String[] literals = PLACEHOLDER.split(value, -1);
        List<String> placeholders = placeholders(value);
        StringBuilder expression = new StringBuilder(Pattern.quote(literals[0]));
        for (int i = 1; i < literals.length; i++) {
            require(
                    i == placeholders.size() || !literals[i].matches(CHARACTER + "*"),
                    "two placeholders need a character between them that no name can contain, such as : or / or a dot");
            expression
                    .append(placeholders.get(i - 1).equals(ANY) ? "(.+)" : "(" + CHARACTER + "{1,255})")
                    .append(Pattern.quote(literals[i]));
        }
        return expression.toString();
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Returns the parts of a claim's value that {@link #fill} must get. */
    public Stream<String> parts(String claimed) {
        return matchesWords ? Stream.of(claimed.split(" ", -1)) : Stream.of(claimed);
    }

    /** Says why the condition probably matches fewer callers than its author meant. */
    public Optional<String> warning() {
        if (value.matches("[\"'].*|.*[\"']")) {
            return Optional.of(
                    "quotes are part of the value, so the condition probably matches no caller; remove them");
        }
        if (value.equals("*")) {
            return Optional.empty();
        }
        if (value.replace(ANY, "").contains("*")) {
            return Optional.of("a * within a value matches only a star; write {*} for any text");
        }
        return !matchesWords && (claim.equals("scope") || claim.equals("scp"))
                ? Optional.of("the condition does not match one of several scopes with spaces between; write " + claim
                        + "={word:VALUE} for that")
                : Optional.empty();
    }

    public String source() {
        return source;
    }

    public String claim() {
        return claim;
    }

    /**
     * Matches a claim value against this condition, and fills the template's placeholders with the matched parts.
     * Returns empty if the value does not match.
     */
    public Optional<String> fill(String template, String claimed) {
        Matcher match = values.matcher(claimed);
        return match.matches()
                ? Optional.of(PLACEHOLDER
                        .matcher(template)
                        .replaceAll(each -> match.group(1 + placeholders.indexOf(each.group()))))
                : Optional.empty();
    }

    /**
     * Replaces each placeholder of a template with a star.
     *
     * @throws IllegalArgumentException if this condition lacks one of them
     */
    public String fillWithStars(String template) {
        for (String used : placeholders(template)) {
            require(!used.equals(ANY), "a role cannot use {*}; write * there, or use {app} or {ns}");
            require(placeholders.contains(used), "the role has " + used + ", so the condition needs it too");
        }
        return PLACEHOLDER.matcher(template).replaceAll("*");
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Condition that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
