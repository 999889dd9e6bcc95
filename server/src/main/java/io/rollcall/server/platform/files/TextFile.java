package io.rollcall.server.platform.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A text file that people edit. It is UTF-8, or UTF-16 if it starts with that byte order mark. Byte order marks are
 * removed at the start of every line, because joined files contain them in the middle.
 */
public final class TextFile {
    private static final char MARK = '\uFEFF';
    private static final Pattern MARKS = Pattern.compile("^" + MARK + "+", Pattern.MULTILINE);

    private final String decoded;

    private TextFile(String decoded) {
        this.decoded = decoded;
    }

    /** Reads a file or a pipe of at most {@code mostBytes}. If that fails, {@link #reason} explains why. */
    public static TextFile read(Path file, int mostBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(mostBytes + 1);
            if (bytes.length > mostBytes) {
                throw new IOException("the file is larger than " + mostBytes + " bytes");
            }
            return of(bytes);
        }
    }

    private static TextFile of(byte[] bytes) throws IOException {
        Charset charset = charset(bytes);
        // None of these encodings yields more characters than bytes.
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean broken =
                charset.newDecoder().decode(ByteBuffer.wrap(bytes), out, true).isError();
        String text = out.flip().toString();
        if (broken) {
            // The question mark stands for the broken character, which may be the first of its line.
            long line = (text + "?").lines().count();
            throw new IOException("the file is not text in " + charset + " (line " + line + "); save it as UTF-8");
        }
        return new TextFile(text);
    }

    private static Charset charset(byte[] bytes) {
        return switch (bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar()) {
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            default -> StandardCharsets.UTF_8;
        };
    }

    /** Returns the text without byte order marks. */
    public String text() {
        return MARKS.matcher(decoded).replaceAll("");
    }

    /** Returns the lines of {@link #text}; LF, CR and CRLF end a line. */
    public List<String> lines() {
        return text().lines().toList();
    }

    /** Explains why a file could not be read, to end a sentence that names the file. */
    public static String reason(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "the file does not exist";
        }
        if (failure instanceof AccessDeniedException) {
            return "this process has no permission to read it";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
