package io.rollcall.server.platform.access;

import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that lists who may do what. Each line has a name, a role and a password, with spaces between; a {@code #}
 * begins a comment. A name may have several lines, for example while its secret is changed. Immutable.
 */
public final class AccessFile {
    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern WORD = Pattern.compile("\\S+", Pattern.UNICODE_CHARACTER_CLASS);
    private static final String FORMAT = "%-11s %-18s %s";

    /** A file without names. Its comment explains the columns. */
    public static final AccessFile EMPTY =
            new AccessFile(List.of(new Line(String.format(FORMAT, "# name", "role", "password hash"), null)));

    private final List<Line> lines;

    /** A line that gives a role to a name. */
    public record Entry(Identity identity, Secret secret) {
        String text() {
            return String.format(FORMAT, identity.name(), identity.roleText(), secret.text());
        }
    }

    private record Line(String text, @Nullable Entry entry) {}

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

    private static List<String> readLines(Path file) {
        try {
            return text(file).lines();
        } catch (IOException unreadable) {
            throw new InvalidConfigException(file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    static TextFile text(Path file) throws IOException {
        return TextFile.read(file, MAX_BYTES);
    }

    /** @throws InvalidConfigException if a line is wrong; names the line and the cause */
    static AccessFile parse(Path file, List<String> texts) {
        List<Line> lines = new ArrayList<>();
        Map<Secret, Identity> owners = new HashMap<>();
        for (String text : texts) {
            int number = lines.size() + 1;
            try {
                Entry entry = entry(text);
                if (entry != null) {
                    Identity other = owners.putIfAbsent(entry.secret, entry.identity);
                    if (other != null && !other.equals(entry.identity)) {
                        throw new IllegalArgumentException("'" + other.name() + "' has the same password with the role "
                                + other.roleText() + "; each line needs its own");
                    }
                }
                lines.add(new Line(text, entry));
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

    private static @Nullable Entry entry(String line) {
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
        // The secret comes first, so that no message repeats one that stands in the column of the role.
        Secret secret = Secret.parse(columns.get(last));
        String role = String.join(" ", columns.subList(1, last));
        return new Entry(Identity.parse(columns.get(0), role.replaceAll(" ?([=,]) ?", "$1")), secret);
    }

    public List<Entry> entries() {
        return lines.stream().map(Line::entry).filter(Objects::nonNull).toList();
    }

    /** Returns this file with one more line. */
    public AccessFile with(Entry entry) {
        List<Line> more = new ArrayList<>(lines);
        more.add(new Line(entry.text(), entry));
        return new AccessFile(more);
    }

    /** Returns this file without some entries. All other lines stay as they are, comments too. */
    public AccessFile without(Predicate<Entry> removed) {
        return new AccessFile(lines.stream()
                .filter(line -> line.entry == null || !removed.test(line.entry))
                .toList());
    }

    /** Writes a file that only its owner may read, or replaces one, whose owner and permissions stay. */
    public void write(Path file) throws IOException {
        PrivateFile.replace(file, String.join("\n", lines()) + "\n");
    }

    List<String> lines() {
        return lines.stream().map(Line::text).toList();
    }
}
