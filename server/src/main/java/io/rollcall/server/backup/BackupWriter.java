package io.rollcall.server.backup;

import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.Sha256;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.StoreCopy;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Writes all persistent entries as a compressed text of JSON lines. {@link BackupReader} describes them. */
public final class BackupWriter {
    private BackupWriter() {}

    /** The entries in the order of the file, so that two backups can be compared with diff. */
    public static List<PersistentEntry> sorted(StoreCopy copy) {
        return copy.entries().stream()
                .sorted(Comparator.comparing(PersistentEntry::key))
                .toList();
    }

    /** Writes the file, one entry at a time, and closes the stream. */
    public static void write(long seq, List<PersistentEntry> sorted, Instant savedAt, OutputStream file)
            throws IOException {
        try (var out = new DigestOutputStream(new GZIPOutputStream(file, 1 << 16), Sha256.newDigest())) {
            writeLine(out, json -> {
                json.writeStartObject();
                json.writeNumberField(BackupReader.FORMAT_FIELD, BackupReader.FORMAT);
                json.writeNumberField("entries", sorted.size());
                json.writeNumberField("seq", seq);
                json.writeStringField("saved", savedAt.toString());
                json.writeEndObject();
            });
            for (PersistentEntry entry : sorted) {
                writeLine(out, BackupEntry.of(entry)::write);
            }
            String sum = BackupReader.hex(out.getMessageDigest());
            writeLine(out, json -> {
                json.writeStartObject();
                json.writeStringField(BackupReader.SUM_FIELD, sum);
                json.writeEndObject();
            });
        }
    }

    private static void writeLine(OutputStream out, Json.Writing content) throws IOException {
        out.write(Json.write(content));
        out.write('\n');
    }
}
