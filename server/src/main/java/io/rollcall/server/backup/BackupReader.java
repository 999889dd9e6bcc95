package io.rollcall.server.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.Sha256;
import io.rollcall.server.api.Documents;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a backup line by line, so that it takes little memory. The first line has the format and the number of entries.
 * A line for each entry follows. The last one has a SHA-256 of all lines before it, each with a line feed at its end.
 */
public final class BackupReader {
    static final String FORMAT_FIELD = "rollcallSnapshot";
    static final int FORMAT = 1;
    static final String SUM_FIELD = "sha256";

    private final BackupLines lines;
    private final MessageDigest digest = Sha256.newDigest();

    private BackupReader(BackupLines lines) {
        this.lines = lines;
    }

    /**
     * The first line.
     *
     * @param entries number of entries
     * @param seq number of changes that the entries contain
     * @param saved when the backup was made
     */
    public record Head(long entries, long seq, Instant saved) {}

    /**
     * Passes all entries to {@code receiver}, and closes the stream.
     *
     * @param in compressed or plain text
     * @throws IOException if the backup is damaged, incomplete or of another format. The receiver may have got
     *     entries by then
     */
    public static Head read(InputStream in, Consumer<BackupEntry> receiver) throws IOException {
        try (BackupLines lines = BackupLines.open(in)) {
            return new BackupReader(lines).read(receiver);
        }
    }

    private Head read(Consumer<BackupEntry> receiver) throws IOException {
        Head head = head(next(-1));
        for (long i = 0; i < head.entries; i++) {
            receiver.accept(entry(next(head.entries - i)));
        }
        String sum = hex(digest);
        String last = next(0);
        if (!tree(last).path(SUM_FIELD).asText().equals(sum)) {
            throw new IOException(
                    last.contains(SUM_FIELD)
                            ? "the checksum in line " + lines.number()
                                    + " does not fit: the text was changed or damaged"
                            : "line " + lines.number() + " is not the checksum that follows the last entry");
        }
        if (lines.next() != null) {
            throw new IOException("something follows the checksum, in line " + lines.number());
        }
        return head;
    }

    /** @param missing number of entries that are still to come; -1 for the first line */
    private String next(long missing) throws IOException {
        @Nullable String line = lines.next();
        if (line == null) {
            throw new IOException(
                    missing < 0
                            ? "it is empty"
                            : "it is cut off after line " + lines.number()
                                    + (missing == 0
                                            ? ": its checksum is missing"
                                            : ": " + missing + " entries are missing"));
        }
        if (missing != 0) {
            digest.update(line.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) '\n');
        }
        return line;
    }

    private Head head(String line) throws IOException {
        JsonNode fields = tree(line);
        int format = fields.path(FORMAT_FIELD).asInt();
        if (format == 0) {
            throw new IOException("it is not a file that 'rollcall snapshot save' wrote");
        }
        if (format != FORMAT) {
            throw new IOException("it has format " + format + ", and this version of Rollcall reads format " + FORMAT
                    + ": use the version that wrote it, or a later one");
        }
        try {
            return new Head(
                    fields.path("entries").asLong(-1),
                    fields.path("seq").asLong(),
                    Instant.parse(fields.path("saved").asText()));
        } catch (RuntimeException broken) {
            throw new IOException("line 1 is damaged: " + broken.getMessage());
        }
    }

    /** Returns a missing node if the line is not JSON. */
    private static JsonNode tree(String line) {
        try {
            return Documents.parse(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException noJson) {
            return MissingNode.getInstance();
        }
    }

    private BackupEntry entry(String line) throws IOException {
        try {
            return Json.readObject(line.getBytes(StandardCharsets.UTF_8), BackupEntry::read);
        } catch (MalformedDocumentException | InvalidInstanceException broken) {
            throw new IOException("line " + lines.number() + " is damaged: " + broken.getMessage());
        }
    }

    /** Returns the digest in hexadecimal, and resets it. */
    static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
