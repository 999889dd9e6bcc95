package io.rollcall.server.platform.config;

import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** A file with one line {@code user:password}, which keeps a secret out of URLs and the list of processes. */
public final class CredentialsFile {
    private static final int MAX_BYTES = 4_096;

    private CredentialsFile() {}

    /**
     * Returns the line.
     *
     * @param setting the key or option that names the file, for messages
     * @throws InvalidConfigException unless the file has exactly one such line
     */
    public static String read(String setting, Path file) {
        try {
            List<String> lines = TextFile.read(file, MAX_BYTES).lines().stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
            if (lines.size() != 1 || lines.get(0).indexOf(':') < 1) {
                throw new InvalidConfigException(setting + ": " + file + " has "
                        + (lines.size() == 1 ? "no user before a colon" : lines.size() + " lines")
                        + "; it is to have one line, user:password");
            }
            return lines.get(0);
        } catch (IOException unreadable) {
            throw new InvalidConfigException(setting + ": " + file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    /** Returns the value of the Authorization header for {@code user:password}. */
    public static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }
}
