package io.rollcall.client.tls;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file with a Bearer token, which another program may renew. Error messages never quote the token. Thread-safe. */
public final class TokenFile {
    /** A node limits all headers of a request together to this size. */
    private static final int MAX_LENGTH = 8 << 10;

    /** The byte order mark of UTF-8, as {@link PemFile} decodes it. */
    private static final String MARK = "\u00EF\u00BB\u00BF";

    /**
     * Matches a token in the syntax of RFC 6750. It tolerates a leading "Bearer" and surrounding quotes, because people
     * often copy those along with the token.
     */
    private static final Pattern TOKEN = Pattern.compile("(\"?)(?i:Bearer +)?([\\w.~+/-]++=*+)\\1");

    private static final Pattern JWT = Pattern.compile("[^.]+\\.[^.]+\\.[^.]+");

    private final ReloadedFiles<String> files;

    private TokenFile(Path file) throws UnusableFileException {
        this.files = new ReloadedFiles<>(List.of(file), (before, read) -> {
            String token = parse(file, read.get(0).text().replace(MARK, ""));
            if (before != null
                    && JWT.matcher(before).matches()
                    && !JWT.matcher(token).matches()) {
                throw new UnusableFileException(file, "has no complete JWT: is it written just now?");
            }
            return token;
        });
    }

    /** Reads the file, which must be usable now. */
    public static TokenFile open(Path file) throws UnusableFileException {
        return new TokenFile(file);
    }

    /** Returns the token in the text of a file. */
    public static String parse(Path file, String text) throws UnusableFileException {
        Matcher token = TOKEN.matcher(text.strip());
        if (!token.matches()) {
            throw new UnusableFileException(
                    file, problem(text.strip()) + "; it is to have one line with only the token");
        }
        if (token.group(2).length() > MAX_LENGTH) {
            throw new UnusableFileException(
                    file, "has a token of more than " + MAX_LENGTH + " characters; let its issuer add fewer claims");
        }
        return token.group(2);
    }

    private static String problem(String text) {
        if (text.startsWith("{")) {
            return "has a JSON document";
        }
        long lines = text.lines().count();
        return lines == 1 ? "has a character that no token has" : "has " + lines + " lines";
    }

    /** Reads the file again, and returns its token. While the file is unusable, returns the last good token. Blocks. */
    public String newest() {
        files.refresh();
        return files.value();
    }
}
