package io.rollcall.client.internal.directory;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the registry in a file, for a start while no server answers. It has a header line (format, time of
 * creation, length and checksum) and then the gzipped JSON of a full list. The first field of the JSON has the
 * {@link SavedNames}, which earlier releases skip.
 *
 * <p>Performs blocking I/O, and only one thread may use it at a time. Two processes must not share a file. If they do,
 * the checksum reveals a mixed file.
 *
 * @param path the file; its directory must exist
 * @param maxBytes largest accepted size, of the file and of its uncompressed content
 */
public record DiskSnapshot(Path path, long maxBytes) {
    private static final SafeLog log = SafeLog.of(DiskSnapshot.class);

    private static final String MAGIC = "rollcall-snapshot-1";

    /** Longer than any header line. */
    private static final int MAX_HEADER = 128;

    public DiskSnapshot {
        path = path.toAbsolutePath();
    }

    /**
     * The content of the file.
     *
     * @param names null in a file of an earlier release
     * @param savedAtMillis since the epoch, by this machine's clock
     */
    public record Saved(Applications applications, @Nullable SavedNames names, long savedAtMillis) {}

    /** Replaces the file by a complete new one, so that a crash leaves either of them. */
    public void write(Saved saved) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream json = new GZIPOutputStream(bytes, 8_192)) {
            SavedNames names = saved.names();
            EurekaJson.writeApplications(names == null ? none -> {} : names::write, saved.applications(), json);
        }
        byte[] compressed = bytes.toByteArray();
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        try (FileChannel file = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            OutputStream out = Channels.newOutputStream(file);
            out.write(header(saved.savedAtMillis(), compressed).getBytes(StandardCharsets.US_ASCII));
            out.write(compressed);
            file.force(true);
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        // Makes the rename durable. Without it, a power failure may bring back the old file.
        try (FileChannel directory = FileChannel.open(path.resolveSibling(""), StandardOpenOption.READ)) {
            directory.force(true);
        } catch (IOException unsupported) {
            log.debug("could not sync the directory of the snapshot: {}", unsupported.toString());
        }
    }

    /** Reads the file. Returns empty if there is no valid file, and logs the reason. */
    public Optional<Saved> read(Predicate<Instance> wanted) {
        try {
            if (Files.size(path) > maxBytes) {
                return ignore("it has more than " + maxBytes + " bytes");
            }
            return parse(Files.readAllBytes(path), wanted);
        } catch (NoSuchFileException none) {
            log.info("no snapshot at {} yet", path);
            return Optional.empty();
        } catch (IOException | MalformedDocumentException broken) {
            return ignore(broken.toString());
        }
    }

    private Optional<Saved> parse(byte[] file, Predicate<Instance> wanted) throws IOException {
        String start = new String(file, 0, Math.min(file.length, MAX_HEADER), StandardCharsets.US_ASCII);
        String header = start.substring(0, start.indexOf('\n') + 1);
        String[] fields = header.trim().split(" ", -1);
        if (fields.length != 4 || !fields[0].equals(MAGIC) || !fields[1].matches("\\d{1,18}")) {
            return ignore("its header is not " + MAGIC);
        }
        long savedAt = Long.parseLong(fields[1]);
        byte[] compressed = Arrays.copyOfRange(file, header.length(), file.length);
        // One comparison checks both the length and the checksum.
        if (!header.equals(header(savedAt, compressed))) {
            return ignore("it is damaged: its length or checksum does not match its header");
        }
        Applications applications = EurekaJson.readSome(unpacked(compressed), wanted);
        try (JsonParser json = new JsonFactory().createParser(unpacked(compressed))) {
            return Optional.of(new Saved(applications, SavedNames.read(json), savedAt));
        }
    }

    private InputStream unpacked(byte[] compressed) throws IOException {
        return new LimitedInputStream(new GZIPInputStream(new ByteArrayInputStream(compressed), 8_192), maxBytes);
    }

    private Optional<Saved> ignore(String reason) {
        log.warn("ignoring the snapshot {}: {}", path, reason);
        return Optional.empty();
    }

    private static String header(long savedAtMillis, byte[] compressed) {
        String prefix = MAGIC + " " + savedAtMillis + " " + compressed.length;
        CRC32C sum = new CRC32C();
        sum.update(prefix.getBytes(StandardCharsets.US_ASCII));
        sum.update(compressed, 0, compressed.length);
        return prefix + " " + Long.toHexString(sum.getValue()) + "\n";
    }
}
