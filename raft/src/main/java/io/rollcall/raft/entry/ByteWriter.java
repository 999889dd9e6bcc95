package io.rollcall.raft.entry;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes the fields of the binary formats; the counterpart of {@link ByteReader}. Not thread-safe. */
final class ByteWriter {
    private ByteBuffer bytes = ByteBuffer.allocate(1_024);

    private ByteBuffer room(int count) {
        if (bytes.remaining() < count) {
            bytes = ByteBuffer.allocate(Math.max(2 * bytes.capacity(), bytes.position() + count))
                    .put(bytes.flip());
        }
        return bytes;
    }

    ByteWriter u8(int value) {
        room(1).put((byte) value);
        return this;
    }

    ByteWriter u16(int value) {
        room(2).putShort((short) value);
        return this;
    }

    ByteWriter i32(int value) {
        room(4).putInt(value);
        return this;
    }

    ByteWriter i64(long value) {
        room(8).putLong(value);
        return this;
    }

    /** Writes a length of four bytes, then the bytes. */
    ByteWriter bytes(byte[] value) {
        room(4 + value.length).putInt(value.length).put(value);
        return this;
    }

    /** Writes a length of two bytes, then the text. */
    ByteWriter text(String value, int maxBytes) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        if (encoded.length > maxBytes) {
            throw new IllegalArgumentException("a name of " + encoded.length + " bytes");
        }
        room(2 + encoded.length).putShort((short) encoded.length).put(encoded);
        return this;
    }

    /** Writes a length of four bytes, then the text. */
    ByteWriter longText(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes.array(), bytes.position());
    }
}
