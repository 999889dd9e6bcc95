package io.rollcall.server.backup;

import io.rollcall.client.wire.GzipInput;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * The lines of a text that may be compressed, be UTF-16, begin with a byte order mark, or have other line ends, as a
 * text has after some tools copied it.
 */
final class BackupLines implements AutoCloseable {
    /** An entry has at most 256 KiB, and some characters take six in JSON. */
    private static final int MAX_LENGTH = 4 << 20;

    private static final int GZIP = 0x1F8B;
    private static final char MARK = '\uFEFF';

    private final Reader text;
    private long number;

    private BackupLines(Reader text) {
        this.text = text;
    }

    static BackupLines open(InputStream in) throws IOException {
        InputStream plain = new BufferedInputStream(in, 1 << 16);
        if (start(plain) == GZIP) {
            try {
                plain = new BufferedInputStream(new GzipInput(plain, 1 << 16), 1 << 16);
                start(plain);
            } catch (EOFException | ZipException broken) {
                throw new IOException("its first bytes are damaged: " + broken.getMessage());
            }
        }
        return new BackupLines(new BufferedReader(new UnicodeReader(plain), 1 << 16));
    }

    /** Returns the first two bytes, and leaves them in the stream. */
    private static int start(InputStream in) throws IOException {
        in.mark(2);
        int first = (in.read() << 8) | in.read();
        in.reset();
        return first;
    }

    /** Returns the next line that is not blank; null at the end. */
    @Nullable
    String next() throws IOException {
        try {
            for (String line = read(); line != null; line = read()) {
                if (!line.isBlank()) {
                    return line;
                }
            }
            return null;
        } catch (EOFException cut) {
            throw new IOException("it is cut off after line " + number);
        } catch (ZipException | CharacterCodingException broken) {
            throw new IOException("it is damaged after line " + number + ": " + broken.getMessage());
        }
    }

    private @Nullable String read() throws IOException {
        StringBuilder line = new StringBuilder();
        int next = text.read();
        if (next < 0) {
            return null;
        }
        for (; next >= 0 && next != '\n'; next = text.read()) {
            boolean isMark = next == MARK && line.isEmpty();
            if (!isMark && next != '\r') {
                line.append((char) next);
            }
            if (line.length() > MAX_LENGTH) {
                throw new IOException("line " + (number + 1) + " is too long: this is no snapshot");
            }
        }
        number++;
        return line.toString();
    }

    /** Number of the line that {@link #next} returned last. */
    long number() {
        return number;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
