package io.rollcall.server.registry.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Compresses a gzip member again, as a whole and at the best level. The result is smaller because it can refer to
 * earlier text across the boundaries of {@link Deflated} parts.
 */
public final class GzipRecompressor {
    private static final int HEADER_BYTES = 10;
    /** CRC and length of the text, which do not change. */
    private static final int TRAILER_BYTES = 8;

    private static final int STEP_BYTES = 65_536;

    private GzipRecompressor() {}

    /**
     * Needs as much memory as the member while it runs.
     *
     * @param member a result of {@link Deflated.GzipMember}
     * @param goOn called at least once for each 64 KiB of text; false stops the compression
     * @return null if stopped, or if the result would not be smaller
     */
    public static byte @Nullable [] recompress(byte[] member, BooleanSupplier goOn) {
        ByteArrayOutputStream smaller = new ByteArrayOutputStream(member.length);
        smaller.write(member, 0, HEADER_BYTES);
        Deflater best = new Deflater(Deflater.BEST_COMPRESSION, true);
        try (InputStream text = new GZIPInputStream(new ByteArrayInputStream(member), STEP_BYTES);
                OutputStream out = new DeflaterOutputStream(smaller, best, STEP_BYTES)) {
            byte[] step = new byte[STEP_BYTES];
            for (int length = text.read(step); length >= 0; length = text.read(step)) {
                if (!goOn.getAsBoolean()) {
                    return null;
                }
                out.write(step, 0, length);
            }
        } catch (IOException broken) {
            throw new IllegalArgumentException("no gzip member", broken);
        } finally {
            best.end();
        }
        smaller.write(member, member.length - TRAILER_BYTES, TRAILER_BYTES);
        return smaller.size() < member.length ? smaller.toByteArray() : null;
    }
}
