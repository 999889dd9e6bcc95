package io.rollcall.server.registry.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * A part of a deflate stream that ends on a byte boundary, so that parts compressed at different times can be joined
 * into one stream. It refers to no earlier text, except to a dictionary that is known to precede it.
 *
 * @param crc CRC-32 of the uncompressed text, which has {@code plainLength} bytes
 * @param crcShift {@link Crc32Sum#shiftBy} of {@code plainLength}, which every answer with this part needs
 */
@SuppressWarnings("ArrayRecordComponent") // compared by identity only
public record Deflated(byte[] bytes, int plainLength, int crc, int crcShift) {
    /** Compression level. Each change compresses a part again, and level 6 takes almost three times as long to save 8 %. */
    private static final int LEVEL = 3;

    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    /** The final block, stored and empty. */
    private static final byte[] END = {1, 0, 0, (byte) 0xff, (byte) 0xff};

    private static final ThreadLocal<Deflater> DEFLATER = ThreadLocal.withInitial(() -> new Deflater(LEVEL, true));

    private static Deflated of(byte[] bytes, int plainLength, CRC32 crc) {
        return new Deflated(bytes, plainLength, (int) crc.getValue(), Crc32Sum.shiftBy(plainLength));
    }

    /**
     * Compresses a part of {@code plain}.
     *
     * @param from start of the part. The text before it must precede the part wherever that is used
     */
    public static Deflated of(byte[] plain, int from, int to) {
        int length = to - from;
        CRC32 crc = new CRC32();
        crc.update(plain, from, length);
        Deflater deflater = DEFLATER.get();
        deflater.reset();
        if (from > 0) {
            deflater.setDictionary(plain, 0, from);
        }
        deflater.setInput(plain, from, length);
        byte[] out = new byte[Math.max(length / 4, 128)];
        int filled = deflater.deflate(out, 0, out.length, Deflater.SYNC_FLUSH);
        while (filled == out.length) {
            out = Arrays.copyOf(out, out.length * 2);
            filled += deflater.deflate(out, filled, out.length - filled, Deflater.SYNC_FLUSH);
        }
        return of(Arrays.copyOf(out, filled), length, crc);
    }

    /** Returns a text of at most 65,535 bytes as a stored (uncompressed) block. */
    public static Deflated stored(byte[] plain) {
        CRC32 crc = new CRC32();
        crc.update(plain);
        ByteBuffer block = ByteBuffer.allocate(plain.length + 5).order(ByteOrder.LITTLE_ENDIAN);
        block.put((byte) 0).putShort((short) plain.length).putShort((short) ~plain.length);
        return of(block.put(plain).array(), plain.length, crc);
    }

    /**
     * Joins parts into one gzip member. It never writes several members, because some widely used clients stop after the
     * first. Not thread-safe.
     */
    public static final class GzipMember {
        private final Pieces.Sink out;
        private int plainLength;
        private int crc;

        public GzipMember(Pieces.Sink out) throws IOException {
            this.out = out;
            out.add(GZIP_HEADER);
        }

        public void add(Deflated part) throws IOException {
            out.add(part.bytes);
            plainLength += part.plainLength;
            crc = Crc32Sum.combine(crc, part.crc, part.crcShift);
        }

        public void end() throws IOException {
            out.add(END);
            ByteBuffer trailer = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
            out.add(trailer.putInt(crc).putInt(plainLength).array());
        }
    }
}
