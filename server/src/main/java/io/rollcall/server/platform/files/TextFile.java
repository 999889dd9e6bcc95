package io.rollcall.server.platform.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * A text file that people edit. It is UTF-8, or UTF-16 if it starts with that byte order mark. Byte order marks are
 * removed at the start of every line, because joined files contain them in the middle.
 */
public record TextFile(String text) {

    private static final Pattern MARKS = Pattern.compile("^\uFEFF+", Pattern.MULTILINE);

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
        StringWriter text = new StringWriter();
        try (Reader in = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            in.transferTo(text);
        } catch (CharacterCodingException broken) {
            throw new IOException("the file is not text in UTF-8; save it as UTF-8", broken);
        }
        return new TextFile(MARKS.matcher(text.toString()).replaceAll(""));
    }

    /** Returns the lines of {@link #text}; LF, CR and CRLF end a line. */
    public List<String> lines() {
        return text.lines().toList();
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
