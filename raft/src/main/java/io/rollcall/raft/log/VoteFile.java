package io.rollcall.raft.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The engine's file with the current term and this member's vote in it. The engine replaces the file atomically. If the
 * disk is full, the new file may be truncated. {@link SpareVote} then repairs it.
 */
public final class VoteFile {
    private static final String TERM = "term";
    private static final String VOTED_FOR = "votedFor";
    private static final int MAX_BYTES = 4_096;

    private final Path file;

    /**
     * The last file content that was found to be complete. It is cached because the file is checked every second and
     * rarely changes.
     */
    private volatile @Nullable String complete;

    public VoteFile(Path group) {
        this.file = group.resolve("current").resolve("raft-meta");
    }

    Path path() {
        return file;
    }

    /** Whether the file exists but is incomplete or too long. A term without its last digits would look like another term. */
    public boolean isTruncated() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MAX_BYTES + 1), StandardCharsets.ISO_8859_1);
        }
        if (!text.equals(complete) && (text.length() > MAX_BYTES || isIncomplete(text))) {
            return true;
        }
        complete = text;
        return false;
    }

    private static boolean isIncomplete(String text) throws IOException {
        Properties fields = new Properties();
        try {
            fields.load(new StringReader(text));
        } catch (IllegalArgumentException malformed) {
            return true;
        }
        // If the member has not voted in this term, the key is present with an empty value.
        return !text.endsWith("\n")
                || !fields.getProperty(TERM, "").matches("\\d{1,18}")
                || fields.getProperty(VOTED_FOR) == null;
    }

    /** Records a vote for this member itself, so that it votes for no other candidate in {@code term}. */
    public void write(long term, String self) throws IOException {
        DurableFile.write(file, text(term, self));
    }

    static String text(long term, String self) {
        return VOTED_FOR + "=" + self + "\n" + TERM + "=" + term + "\n";
    }
}
