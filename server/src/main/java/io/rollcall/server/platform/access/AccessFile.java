package io.rollcall.server.platform.access;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.proof.Condition;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.rules.ApplicationPatterns;
import io.rollcall.server.platform.files.SyncedFile;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The file that lists who may do what. Each line has a name, a role, and a password or a condition, with
 * spaces between; a {@code #} begins a comment.
 * A name may have several lines, for example while its secret is changed. Immutable.
 */
public final class AccessFile {
    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern WORD = Pattern.compile("\\S+", Pattern.UNICODE_CHARACTER_CLASS);
    private static final String FORMAT = "%-11s %-18s %s";

    /** A file without names. Its comment explains the columns. */
    public static final AccessFile EMPTY =
            new AccessFile(List.of(new Line(String.format(FORMAT, "# name", "role", "password hash"), null)));

    private final List<Line> lines;

    /** A line that gives a role. */
    public sealed interface Permit {
        String name();

        /** The role as it is written. */
        String role();

        /** The line in its canonical format. */
        String text();
    }

    /** A line that gives a role to the owner of a password. */
    public record Entry(Identity identity, Secret secret) implements Permit, Login {
        @Override
        public String name() {
            return identity.name();
        }

        @Override
        public String role() {
            return identity.roleText();
        }

        @Override
        public String text() {
            return String.format(FORMAT, name(), role(), secret.text());
        }
    }

    /**
     * A line that gives a role to each caller whose token, certificate or sign-in meets a condition. The role may use
     * the condition's placeholders.
     */
    public record Rule(String name, String role, Condition condition) implements Permit {
        /** @throws IllegalArgumentException if the name or the role is not allowed */
        public Rule {
            if (!WORD.matcher(role).matches()) {
                throw new IllegalArgumentException(
                        "a line has a name, a role without spaces, and one condition or password");
            }
            Identity _ = Identity.parse(name, condition.fillWithStars(role));
        }

        /** The most that this line can permit, with each placeholder replaced by a wildcard. */
        Identity widest() {
            return Identity.parse(name, condition.fillWithStars(role));
        }

        /**
         * Returns the rights that this line gives to a caller whose claim has this value; empty if the value does not
         * match.
         */
        List<RoleGrant> grants(String value) {
            return condition.parts(value).flatMap(part -> grant(part).stream()).toList();
        }

        private Optional<RoleGrant> grant(String value) {
            try {
                return condition.fill(role, value).map(RoleGrant::parse).flatMap(this::withoutDefaultNamespace);
            } catch (IllegalArgumentException nameTooLong) {
                return Optional.empty();
            }
        }

        /** Drops each namespace that a placeholder has turned into {@code public}, because any user may give a group that name. */
        private Optional<RoleGrant> withoutDefaultNamespace(RoleGrant filled) {
            if (filled.namespaces().isEmpty()) {
                return Optional.of(filled);
            }
            String[] written = role.split("=", 2)[0].split(",", -1);
            List<String> kept = IntStream.range(0, written.length)
                    .filter(i -> !written[i].contains("{")
                            || !ApplicationPattern.matches(filled.namespaces().get(i), Namespace.PUBLIC.name()))
                    .mapToObj(filled.namespaces()::get)
                    .toList();
            return kept.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new RoleGrant(filled.role(), filled.patterns(), kept));
        }

        @Override
        public String text() {
            return String.format(FORMAT, name, role, condition);
        }
    }

    private record Line(String text, @Nullable Permit permit) {}

    private AccessFile(List<Line> lines) {
        this.lines = List.copyOf(lines);
    }

    /**
     * Reads a file.
     *
     * @throws InvalidConfigException if the file cannot be read or has a wrong line; names the line and the cause
     */
    public static AccessFile read(Path file) {
        return parse(file, readLines(file));
    }

    /** Like {@link #read}, but a missing or empty file counts as a new one. */
    public static AccessFile readOrNew(Path file) {
        List<String> texts = Files.notExists(file) ? List.of() : readLines(file);
        return isBlank(texts) ? EMPTY : parse(file, texts);
    }

    private static boolean isBlank(List<String> texts) {
        return texts.stream().allMatch(String::isBlank);
    }

    static List<String> readLines(Path file) {
        try {
            return TextFile.read(file, MAX_BYTES).lines();
        } catch (IOException unreadable) {
            throw new InvalidConfigException(file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    /** @throws InvalidConfigException if a line is wrong; names the line and the cause */
    static AccessFile parse(Path file, List<String> texts) {
        List<Line> lines = new ArrayList<>();
        Map<Secret, Identity> owners = new HashMap<>();
        for (String text : texts) {
            int number = lines.size() + 1;
            try {
                Permit permit = permit(text);
                if (permit instanceof Entry entry) {
                    Identity other = owners.putIfAbsent(entry.secret, entry.identity);
                    if (other != null && !other.equals(entry.identity)) {
                        throw new IllegalArgumentException("'" + other.name() + "' has the same password with the role "
                                + other.roleText() + "; each line needs its own");
                    }
                }
                lines.add(new Line(text, permit));
            } catch (IllegalArgumentException wrong) {
                throw new InvalidConfigException(file + ", line " + number + ": " + wrong.getMessage());
            }
        }
        if (isBlank(texts)) {
            // An editor or a full disk can leave an empty file. A file without names has a comment.
            throw new InvalidConfigException(file + ", line 1: the file is empty; 'rollcall access add' adds a name");
        }
        return new AccessFile(lines);
    }

    private static @Nullable Permit permit(String line) {
        List<String> columns = WORD.matcher(line)
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !word.startsWith("#"))
                .toList();
        if (columns.isEmpty()) {
            return null;
        }
        int last = columns.size() - 1;
        if (last < 2) {
            throw new IllegalArgumentException("a line has a name, a role and a password, with spaces between");
        }
        String role = String.join(" ", columns.subList(1, last)).replaceAll(" ?([=,]) ?", "$1");
        if (columns.subList(2, last).stream().anyMatch(Condition::hasForm)) {
            throw new IllegalArgumentException("a line has one condition, at its end; write %20 for a space in it");
        }
        // Parse the last column first, so that no error message quotes a secret that was put in the role's column.
        if (Condition.hasForm(columns.get(last))) {

            return new Rule(columns.get(0), role, Condition.parse(columns.get(last)));
        }

        Secret secret = Secret.parse(columns.get(last));
        return new Entry(Identity.parse(columns.get(0), role), secret);
    }

    /** Returns a warning for each condition whose source the node lacks. It quotes nothing from the file. */
    public List<String> unknownSources(Path file, Set<String> known) {
        return warnings(
                file,
                Rule.class,
                rule -> Optional.of(rule.condition.source())
                        .filter(source -> !known.contains(source))
                        .map(source -> "the line matches no caller, because " + whyUnknown(source, known)));
    }

    private static String whyUnknown(String source, Set<String> known) {
        return source.equals(Proof.CERTIFICATE)
                ? "a condition on a certificate needs the setting tls.client-trusted-file"
                : "its source is not in the setting issuers; this node knows "
                        + (known.isEmpty() ? "no source" : String.join(", ", new TreeSet<>(known)));
    }

    /** Returns the warnings about conditions and patterns, each with its line. */
    public List<String> warnings(Path file) {
        List<String> warnings = new ArrayList<>(warnings(file, Rule.class, rule -> rule.condition.warning()));
        warnings.addAll(warnings(file, Rule.class, rule -> mistakenPattern(rule.widest())));
        warnings.addAll(warnings(file, Entry.class, entry -> mistakenPattern(entry.identity)));
        return warnings;
    }

    private static Optional<String> mistakenPattern(Identity identity) {
        List<String> patterns = identity.grants().get(0).patterns();
        return patterns.stream().anyMatch(pattern -> pattern.contains("/"))
                        || !ApplicationPatterns.mistakes(patterns).isEmpty()
                ? Optional.of(
                        "a pattern of the role probably matches no application; write register=APP,APP or register@NAMESPACE=APP")
                : Optional.empty();
    }

    private <T extends Permit> List<String> warnings(Path file, Class<T> kind, Function<T, Optional<String>> check) {
        List<String> warnings = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String place = file + ", line " + (i + 1) + ": ";
            Optional.ofNullable(lines.get(i).permit)
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .flatMap(check)
                    .ifPresent(why -> warnings.add(place + why));
        }
        return warnings;
    }

    public List<Permit> permits() {
        return all(Permit.class);
    }

    public List<Entry> entries() {
        return all(Entry.class);
    }

    public List<Rule> rules() {
        return all(Rule.class);
    }

    private <T extends Permit> List<T> all(Class<T> kind) {
        return lines.stream()
                .map(Line::permit)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns this file with one more line. */
    public AccessFile with(Permit permit) {
        List<Line> more = new ArrayList<>(lines);
        more.add(new Line(permit.text(), permit));
        return new AccessFile(more);
    }

    /** Returns this file without some permits. All other lines stay as they are, comments too. */
    public AccessFile without(Predicate<Permit> removed) {
        AccessFile rest = new AccessFile(lines.stream()
                .filter(line -> line.permit == null || !removed.test(line.permit))
                .toList());
        // A node would refuse a blank file, and keep the removed line in use.
        return isBlank(rest.lines()) ? EMPTY : rest;
    }

    /**
     * Writes a file that only its owner may read, or replaces one, whose owner and permissions stay.
     *
     * @throws InvalidConfigException if a node would refuse the file, or read other lines from it
     */
    public void write(Path file) throws IOException {
        String text = String.join("\n", lines()) + "\n";
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new InvalidConfigException(
                    file + " would have more than " + (MAX_BYTES >> 20) + " MiB; remove unused names");
        }
        if (!parse(file, text.lines().toList()).permits().equals(permits())) {
            throw new InvalidConfigException(
                    file + ": a node would read the new line differently; remove its spaces and each #");
        }
        SyncedFile.update(file, text);
    }

    List<String> lines() {
        return lines.stream().map(Line::text).toList();
    }
}
