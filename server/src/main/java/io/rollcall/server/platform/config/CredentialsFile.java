package io.rollcall.server.platform.config;

import io.rollcall.client.tls.TokenFile;
import io.rollcall.client.tls.UnusableFileException;
import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Supplier;

/**
 * Reads a file that contains {@code user:password} or a token. Such a file keeps the secret out of URLs and process
 * listings.
 */
public final class CredentialsFile {
    private static final int MAX_BYTES = 32 << 10;

    private CredentialsFile() {}

    /**
     * Returns the line {@code user:password}.
     *
     * @param setting the key or option that names the file, for messages
     * @throws InvalidConfigException unless the file has exactly one such line
     */
    public static String read(String setting, Path file) {
        return password(setting, file, text(setting, file), "user:password");
    }

    /**
     * Returns a supplier of the {@code Authorization} header, for a file with a password or a token. The supplier picks
     * up a new token from the file, unless the file is a pipe. The parameters are those of {@link #read}.
     */
    public static Supplier<String> authorization(String setting, Path file) {
        String text = text(setting, file);
        // Each token contains a dot. A text without one is probably a password whose user name is missing.
        if (!text.startsWith("{") && (text.contains(":") || !text.contains("."))) {
            String header = basic(password(setting, file, text, "user:password or a token"));
            return () -> header;
        }
        try {
            String first = TokenFile.parse(file, text);
            Supplier<String> token = Files.isRegularFile(file) ? TokenFile.open(file)::newest : () -> first;
            return () -> "Bearer " + token.get();
        } catch (UnusableFileException unusable) {
            throw new InvalidConfigException(setting + ": " + unusable.getMessage() + ", or use user:password");
        }
    }

    private static String text(String setting, Path file) {
        try {
            return TextFile.read(file, MAX_BYTES).text().strip();
        } catch (IOException unreadable) {
            throw new InvalidConfigException(setting + ": " + file + " cannot be read: " + TextFile.reason(unreadable));
        }
    }

    private static String password(String setting, Path file, String text, String form) {
        long lines = text.lines().filter(line -> !line.isBlank()).count();
        if (lines != 1 || text.indexOf(':') < 1) {
            throw new InvalidConfigException(setting + ": " + file + " has "
                    + (lines == 1 ? "no user before a colon" : lines + " lines")
                    + "; it is to have one line, " + form);
        }
        return text;
    }

    /** Returns the value of the Authorization header for {@code user:password}. */
    public static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }
}
