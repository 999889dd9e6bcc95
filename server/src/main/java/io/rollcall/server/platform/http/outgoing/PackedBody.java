package io.rollcall.server.platform.http.outgoing;

import io.rollcall.client.wire.GzipInput;
import io.rollcall.client.wire.TooLargeException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** The body of a message between nodes. Its encoding is {@code gzip}, or empty if that is not smaller. */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record PackedBody(String encoding, byte[] bytes) {
    static final String GZIP = "gzip";

    /** Shorter messages fit into one packet anyway. */
    private static final int MIN_BYTES_TO_COMPRESS = 1_024;

    public static PackedBody of(byte[] message) {
        if (message.length < MIN_BYTES_TO_COMPRESS) {
            return new PackedBody("", message);
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream(message.length / 3);
        try (OutputStream out = new FastGzip(packed)) {
            out.write(message);
        } catch (IOException impossible) {
            throw new IllegalStateException("packing in memory failed", impossible);
        }
        return packed.size() < message.length
                ? new PackedBody(GZIP, packed.toByteArray())
                : new PackedBody("", message);
    }

    /** Uses the fastest level: between nodes, latency matters more than the last tenth of the size. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, 8_192);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    public byte[] unpacked(int most) throws IOException {
        if (encoding.isEmpty()) {
            return bytes;
        }
        if (!encoding.equals(GZIP)) {
            throw new IOException("a body may be plain or gzip");
        }
        try (GzipInput in = new GzipInput(new ByteArrayInputStream(bytes), 8_192)) {
            byte[] message = in.readNBytes(most + 1);
            if (message.length > most) {
                throw new TooLargeException("unpacked, the body", most);
            }
            return message;
        }
    }
}
