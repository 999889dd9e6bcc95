package io.rollcall.server.platform.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the file paths in the value of a setting. A path is the whole value, a {@code file:} entry in the list of
 * peers, or the value of an option such as {@code token-file=}.
 */
public final class NamedPaths {
    private static final Pattern PEER_FILE = Pattern.compile("(?i)((?:^|,)\\s*file:(?://)?)([^,]*[^,\\s])");

    private static final Pattern OPTION_FILE =
            Pattern.compile("(?i)([\\s,](?:(?:credentials|trusted|token|secret)-file=|keys=(?!\\w+://)))([^\\s,;]+)");

    private NamedPaths() {}

    public static List<String> of(Key<?> key, String text) {
        List<String> paths = new ArrayList<>();
        String _ = map(key, text, path -> {
            paths.add(path);
            return path;
        });
        return paths;
    }

    /** Returns the value with each of its paths replaced. */
    static String map(Key<?> key, String text, UnaryOperator<String> replace) {
        return switch (key.kind()) {
            case FILE, DIRECTORY -> text.isBlank() ? text : replace.apply(text);
            case PEERS, SEMICOLONS, ENTRIES ->
                (key.kind() == Key.Kind.PEERS ? PEER_FILE : OPTION_FILE)
                        .matcher(text)
                        .replaceAll(entry -> Matcher.quoteReplacement(entry.group(1) + replace.apply(entry.group(2))));
            case TEXT, SCALAR, COMMAS -> text;
        };
    }

    /**
     * Looks beside the configuration file for each relative file that the working directory lacks. Directories are never
     * looked for: a node must not change its data directory because one appears or disappears.
     *
     * @param notes gets a line for each file that is found there
     */
    static RawValue besideConfig(Key<?> key, RawValue given, Path config, Consumer<String> notes) {
        String text = given.text();
        if (text == null || key.kind() == Key.Kind.DIRECTORY || !key.allows(text)) {
            return given;
        }
        String located = map(key, text, path -> {
            Path beside = config.toAbsolutePath().resolveSibling(path);
            if (Files.exists(Path.of(path)) || !Files.exists(beside)) {
                return path;
            }
            notes.accept(key.name() + ": the working directory has no file '" + path + "', so the node uses " + beside
                    + ", beside its configuration");
            return beside.toString();
        });
        // An option cannot have a path with a blank.
        return located.equals(text) || !key.allows(located) ? given : RawValue.of(located, given.source());
    }
}
