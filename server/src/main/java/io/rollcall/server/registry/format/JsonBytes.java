package io.rollcall.server.registry.format;

import java.util.Arrays;

/**
 * A growing array of JSON or XML bytes. Answers consist mostly of numbers and of bytes that were checked and escaped at
 * registration; a general JSON generator would do both again. Not thread-safe.
 */
public final class JsonBytes {
    private byte[] bytes;
    private int length;

    public JsonBytes(int expected) {
        bytes = new byte[Math.max(expected, 64)];
    }

    public JsonBytes add(byte[] more) {
        return add(more, 0, more.length);
    }

    public JsonBytes add(byte[] more, int from, int to) {
        reserve(to - from);
        System.arraycopy(more, from, bytes, length, to - from);
        length += to - from;
        return this;
    }

    /** Adds ASCII text that needs no escapes. */
    @SuppressWarnings("deprecation") // copies Latin-1 without an encoder
    public JsonBytes add(String ascii) {
        reserve(ascii.length());
        ascii.getBytes(0, ascii.length(), bytes, length);
        length += ascii.length();
        return this;
    }

    public JsonBytes add(char ascii) {
        reserve(1);
        bytes[length++] = (byte) ascii;
        return this;
    }

    public JsonBytes add(long number) {
        if (number < 0) {
            return add(Long.toString(number));
        }
        int digits = 1;
        for (long rest = number / 10; rest > 0; rest /= 10) {
            digits++;
        }
        reserve(digits);
        long rest = number;
        for (int at = length + digits - 1; at >= length; at--) {
            bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        length += digits;
        return this;
    }

    private void reserve(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length * 2));
        }
    }

    public int length() {
        return length;
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, length);
    }

    /** Returns the internal array, of which {@link #length()} bytes are valid until the next write. */
    public byte[] array() {
        return bytes;
    }
}
