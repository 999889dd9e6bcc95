package io.rollcall.server.platform.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The Git commit of a build. All builds have the same Maven version, so only the commit tells them apart.
 *
 * @param id the first 8 digits, followed by {@code -modified} if tracked files differed from the commit
 * @param date the day of the commit, such as {@code 2026-03-01}
 */
public record Commit(String id, String date) {
    /** Empty if Git was missing, or if the sources were no clone. */
    public static final Optional<Commit> OF_THIS_BUILD = read();

    private static final int HASH_DIGITS = 40;
    private static final int SHOWN_DIGITS = 8;
    private static final String MODIFIED = "-modified";

    private static Optional<Commit> read() {
        try (InputStream file = Commit.class.getResourceAsStream("commit.txt")) {
            return file == null ? Optional.empty() : parse(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Reads the line {@code HASH[-modified] DATE} that the server's POM writes. It is blank if Git failed. */
    static Optional<Commit> parse(String line) {
        String[] words = line.strip().split(" ", -1);
        if (words.length != 2 || words[0].length() < HASH_DIGITS) {
            return Optional.empty();
        }
        String id = words[0].substring(0, SHOWN_DIGITS) + (words[0].endsWith(MODIFIED) ? MODIFIED : "");
        return Optional.of(new Commit(id, words[1]));
    }
}
