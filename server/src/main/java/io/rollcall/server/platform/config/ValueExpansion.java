package io.rollcall.server.platform.config;

import io.rollcall.server.platform.config.rules.ListSpelling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Expands the notations of shells, Spring and YAML: {@code ~/} at the start of a path, {@code ${VARIABLE}}, a trailing
 * {@code # comment}, and a list in brackets. Earlier releases took these literally. A value stays literal, with a
 * warning, if a node may depend on its literal meaning.
 */
record ValueExpansion(Map<String, String> environment, List<String> warnings) {
    /** {@code ${NAME}}, or with a default {@code ${NAME:text}} as in Spring and {@code ${NAME:-text}} as in shells. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_.]*)(?::-?([^{}]*))?\\}");

    private static final Pattern HOME = Pattern.compile("^(~|\\$HOME)(?=[/\\\\]|$)");

    /** Any text is valid here, and stored data or other servers depend on each character. */
    private static final Set<Key<?>> FREE_TEXT = Set.of(Keys.RAFT_CLUSTER, Keys.HEALTH_CHECKS);

    RawValue replace(Key<?> key, RawValue given) {
        String literal = given.text();
        if (literal == null) {
            return given;
        }
        String uncommented = given.withoutComment();
        String meant = NamedPaths.map(key, withPlainList(key, withVariables(uncommented)), this::withHome);
        Matcher unset = VARIABLE.matcher(meant);
        if (unset.find()) {
            warn(key, given, "the variable " + unset.group(1) + " is not set");
            return given;
        }
        if (meant.equals(literal)) {
            return given;
        }
        String reason = key.allows(literal) ? reasonToKeep(key, literal, meant) : "";
        if (!reason.isEmpty()) {
            warn(key, given, reason);
            return given;
        }
        boolean onlyComment = uncommented.isEmpty() && !key.allows(meant);
        return onlyComment ? RawValue.none(given.source()) : RawValue.of(meant, given.source());
    }

    /** Returns why the key does not allow the expanded value. */
    static Optional<String> error(Key<?> key, RawValue given, Map<String, String> environment) {
        try {
            var unused = key.read(quietly(key, given, environment), given.source());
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
        String first = quietly(key, one, environment);
        String second = quietly(key, other, environment);
        return first.equals(second)
                || (key.allows(first)
                        && key.allows(second)
                        && key.read(first, one.source()).equals(key.read(second, other.source())));
    }

    /** The value is left out, because it may have a secret. */
    private void warn(Key<?> key, RawValue given, String reason) {
        warnings.add(key.name() + " (from " + given.source() + ") is taken literally: " + reason);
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

    /** Returns why the literal value stays; empty if it does not. */
    private static String reasonToKeep(Key<?> key, String literal, String meant) {
        if (FREE_TEXT.contains(key) && !meant.equals(withPlainList(key, literal))) {
            return "this key has no variables, and no comment after its value. Remove what is not meant as text";
        }
        if (!meant.isEmpty() && !key.allows(meant)) {
            return "with its variables replaced and without its comment, brackets and quotes, the value is not allowed";
        }
        List<String> replaced = NamedPaths.of(key, meant);
        return NamedPaths.of(key, literal).stream()
                .filter(path -> !replaced.contains(path))
                .map(Path::of)
                .filter(ValueExpansion::isInUse)
                .findFirst()
                .map(path -> path.toAbsolutePath() + " exists. Write that path, or stop the node and move it to "
                        + String.join(", ", replaced))
                .orElse("");
    }

    /** Whether the path is a file, or a directory that is not empty. */
    private static boolean isInUse(Path path) {
        try (Stream<Path> inside = Files.list(path)) {
            return inside.findAny().isPresent();
        } catch (IOException noReadableDirectory) {
            return Files.exists(path);
        }
    }
}
