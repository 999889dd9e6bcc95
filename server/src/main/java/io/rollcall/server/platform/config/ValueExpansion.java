package io.rollcall.server.platform.config;

import io.rollcall.server.platform.config.rules.ListSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands the notations of shells, Spring and YAML: {@code ~/} at the start of a path, {@code ${VARIABLE}}, a trailing
 * {@code # comment}, and a list in brackets.
 */
record ValueExpansion(Map<String, String> environment, List<String> warnings) {
    /** {@code ${NAME}}, or with a default {@code ${NAME:text}} as in Spring and {@code ${NAME:-text}} as in shells. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_.]*)(?::-?([^{}]*))?\\}");

    private static final Pattern HOME = Pattern.compile("^(~|\\$HOME)(?=[/\\\\]|$)");

    /** Any text is valid here, and stored data or other servers depend on each character. */
    private static final Set<Key<?>> FREE_TEXT = Set.of(Keys.RAFT_CLUSTER, Keys.HEALTH_CHECKS);

    /** @throws InvalidConfigException if the value names a variable that is not set */
    RawValue replace(Key<?> key, RawValue given) {
        String literal = given.text();
        if (literal == null) {
            return given;
        }
        String uncommented = given.withoutComment();
        String meant = NamedPaths.map(key, withPlainList(key, withVariables(uncommented)), this::withHome);
        if (FREE_TEXT.contains(key)
                && key.allows(literal)
                && (VARIABLE.matcher(meant).find() || !meant.equals(withPlainList(key, literal)))) {
            // The value is left out, because it may have a secret.
            warnings.add(
                    key.name() + " (from " + given.source()
                            + ") is taken literally: this key has no variables, and no comment after its value. Remove what is not meant as text");
            return given;
        }
        Matcher unset = VARIABLE.matcher(meant);
        if (unset.find()) {
            throw new InvalidConfigException(key.name() + " (from " + given.source() + ") needs the variable "
                    + unset.group(1) + "; set it, or give it a default, as in ${" + unset.group(1) + ":text}");
        }
        if (meant.equals(literal)) {
            return given;
        }
        boolean onlyComment = uncommented.isEmpty() && !key.allows(meant);
        return onlyComment ? RawValue.none(given.source()) : RawValue.of(meant, given.source());
    }

    /** Returns why the key does not allow the expanded value. */
    static Optional<String> error(Key<?> key, RawValue given, Map<String, String> environment) {
        try {
            var _ = key.read(quietly(key, given, environment), given.source());
            return Optional.empty();
        } catch (InvalidConfigException wrong) {
            return Optional.of(String.valueOf(wrong.getMessage()));
        }
    }

    /** Expands a value without warnings, which it gets when it is used. */
    private static String quietly(Key<?> key, RawValue given, Map<String, String> environment) {
        return Objects.requireNonNullElse(
                new ValueExpansion(environment, new ArrayList<>())
                        .replace(key, given)
                        .text(),
                key.fallback());
    }

    /** Returns a value as a YAML file must have it to mean the same. Its variables stay. */
    static String forYaml(Key<?> key, RawValue given) {
        return FREE_TEXT.contains(key) ? String.valueOf(given.text()) : given.withoutComment();
    }

    /** Whether two values are equal after their expansion, such as {@code 60s} and {@code 1m}. They may be invalid. */
    static boolean meanTheSame(Key<?> key, RawValue one, RawValue other, Map<String, String> environment) {
        if (error(key, one, environment).isPresent()
                || error(key, other, environment).isPresent()) {
            return Objects.equals(one.text(), other.text());
        }
        String first = quietly(key, one, environment);
        String second = quietly(key, other, environment);
        return first.equals(second) || key.read(first, one.source()).equals(key.read(second, other.source()));
    }

    private String withVariables(String text) {
        return VARIABLE.matcher(text).replaceAll(variable -> {
            String fallback = variable.group(2) == null ? variable.group() : variable.group(2);
            return Matcher.quoteReplacement(environment.getOrDefault(variable.group(1), fallback));
        });
    }

    private static String withPlainList(Key<?> key, String text) {
        return key.kind().isList() ? ListSpelling.plain(text, key.kind().separator) : text;
    }

    private String withHome(String path) {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home", "~"));
        return HOME.matcher(path).replaceFirst(Matcher.quoteReplacement(home));
    }
}
