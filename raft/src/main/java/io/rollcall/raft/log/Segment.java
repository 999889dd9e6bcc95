package io.rollcall.raft.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * One log file of the engine, read as a whole. It has a header of eight letters. Each entry follows as its length (a
 * varint), its bytes, and a CRC-32C of both. Zeros fill the rest, because the engine preallocates space.
 */
final class Segment {
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    /** An entry's term and index are the first two fields of its protobuf message. */
    private static final byte TERM_TAG = 0x08;

    private static final byte INDEX_TAG = 0x10;

    /** Disks write whole sectors, so a missing part of an entry shows as at least one sector of zeros. */
    private static final int SECTOR = 512;

    private static final long MAX_FILE_BYTES = 256L << 20;

    private final Path file;
    private final byte[] bytes;
    private final List<ByteBuffer> entries = new ArrayList<>();
    private int end;
    private long last = -1;
    private long term;

    private Segment(Path file, byte[] bytes) {
        this.file = file;
        this.bytes = bytes;
    }

    /** Reads the entries up to the end of the file or to a torn entry. */
    static Segment read(LogFile file) throws IOException {
        long size = Files.size(file.path());
        if (size > MAX_FILE_BYTES) {
            throw new DamagedStoreException(
                    "the log " + file.path() + " has " + size + " bytes; no such file has over " + MAX_FILE_BYTES);
        }
        Segment segment = new Segment(file.path(), Files.readAllBytes(file.path()));
        segment.scan(file.from());
        return segment;
    }

    /** The entries as the engine's protobuf messages. They refer to the bytes of the whole file. */
    List<ByteBuffer> entries() {
        return entries;
    }

    long last() {
        return last;
    }

    /** Term of the last entry; 0 if there is none. */
    long lastTerm() {
        return term;
    }

    int end() {
        return end;
    }

    boolean isTorn() {
        return !isZero(end, bytes.length);
    }

    private void scan(long expectedFirst) throws IOException {
        int matching = Arrays.mismatch(bytes, HEADER);
        if (matching >= 0 && matching < HEADER.length) {
            if (isZero(matching, bytes.length)) {
                return; // The engine died while it created the file, so the file never had an entry.
            }
            throw damaged(0, "it does not begin as a log does");
        }
        end = HEADER.length;
        long expected = expectedFirst;
        while (end < bytes.length && !isZero(end, bytes.length)) {
            int next = entryAt(end, expected);
            if (next < 0) {
                requireTorn(expected);
                return;
            }
            int body = lengthEnd(end);
            entries.add(ByteBuffer.wrap(bytes, body, next - 4 - body).slice().asReadOnlyBuffer());
            last = expected;
            expected++;
            end = next;
        }
    }

    /** Position after the length field that begins at {@code from}; -1 if it is cut off or longer than five bytes. */
    private int lengthEnd(int from) {
        return varintEnd(bytes, from, Math.min(from + 5, bytes.length));
    }

    /** End of the entry that begins at {@code from}; -1 if no complete entry begins there. */
    private int entryAt(int from, long expected) throws DamagedStoreException {
        int body = lengthEnd(from);
        long length = body < 0 ? 0 : varint(bytes, from, body);
        if (length == 0 || length > LogFile.MAX_ENTRY_BYTES || body + length + 4 > bytes.length) {
            return -1;
        }
        int end = body + (int) length;
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, end - from);
        if (!hasChecksum(end, sum)) {
            return -1;
        }
        int termEnd = fieldEnd(bytes, body, end, TERM_TAG);
        int indexEnd = fieldEnd(bytes, termEnd, end, INDEX_TAG);
        requireNext(from, varint(bytes, body + 1, termEnd), varint(bytes, termEnd + 1, indexEnd), expected);
        return end + 4;
    }

    private boolean hasChecksum(int at, CRC32C sum) {
        return ByteBuffer.wrap(bytes, at, 4).getInt() == (int) sum.getValue();
    }

    private void requireNext(int from, long itsTerm, long index, long expected) throws DamagedStoreException {
        if (index != expected) {
            throw damaged(from, "the entry has the index " + index + ", and " + expected + " is due");
        }
        if (itsTerm < term) {
            throw damaged(from, "the entry has the term " + itsTerm + ", below " + term + " before it");
        }
        term = itsTerm;
    }

    /**
     * Checks that the unreadable bytes at the end come from an interrupted write: a part of the entry is missing (the
     * file ends within it, or a whole sector is zeros), and no valid entry follows. Otherwise the entry has been
     * damaged since.
     */
    private void requireTorn(long expected) throws DamagedStoreException {
        for (int at = end + 1; at + 8 < bytes.length; at++) {
            if (looksLikeEntry(at) && isEntryAfter(at, expected)) {
                throw damaged(end, "no entry can be read there, and good ones follow at " + at);
            }
        }
        if (isWholeButForItsLength()) {
            throw damaged(end, "the last entry is whole but for its length");
        }
        long claimed = claimedEnd();
        if (claimed <= bytes.length && !hasZeroSector(end, (int) claimed)) {
            throw damaged(end, "the last entry is whole and its checksum does not fit");
        }
    }

    /** Whether the last entry is valid with another length, which must then have been damaged after it was written. */
    private boolean isWholeButForItsLength() {
        int written = bytes.length;
        while (written > end && bytes[written - 1] == 0) {
            written--;
        }
        // A checksum may end with zeros.
        for (int until = written; until <= Math.min(written + 3, bytes.length); until++) {
            for (int varint = 1; varint <= 4; varint++) {
                int body = until - 4 - (end + varint);
                byte[] length = varint(body);
                if (body <= 0 || length.length != varint) {
                    continue;
                }
                CRC32C sum = new CRC32C();
                sum.update(length, 0, varint);
                sum.update(bytes, end + varint, body);
                if (hasChecksum(until - 4, sum)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static byte[] varint(int value) {
        ByteArrayOutputStream made = new ByteArrayOutputStream();
        int rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            made.write((rest & 0x7F) | 0x80);
        }
        made.write(rest);
        return made.toByteArray();
    }

    /** Rules out most positions before a checksum is computed. */
    private boolean looksLikeEntry(int at) {
        int body = lengthEnd(at);
        return body >= 0 && body < bytes.length && bytes[body] == TERM_TAG;
    }

    private boolean isEntryAfter(int at, long expected) {
        try {
            return new Segment(file, bytes).entryAt(at, expected) > 0;
        } catch (DamagedStoreException otherIndex) {
            // The checksum matches, so this is an entry, though with another index.
            return true;
        }
    }

    /** End of the broken entry according to its length field. */
    private long claimedEnd() throws DamagedStoreException {
        int body = lengthEnd(end);
        if (body < 0) {
            if (end + 5 < bytes.length) {
                throw damaged(end, "the length of an entry has no end");
            }
            return Long.MAX_VALUE;
        }
        long length = varint(bytes, end, body);
        if (length > LogFile.MAX_ENTRY_BYTES) {
            throw damaged(end, "an entry of " + length + " bytes");
        }
        return body + length + 4;
    }

    private boolean hasZeroSector(int from, int to) {
        for (int at = from, next; at < to; at = next) {
            next = Math.min(to, (at / SECTOR + 1) * SECTOR);
            if (isZero(at, next)) {
                return true;
            }
        }
        return false;
    }

    private boolean isZero(int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private DamagedStoreException damaged(int at, String what) {
        return new DamagedStoreException("the log " + file + " is damaged at byte " + at + ": " + what);
    }

    /** Position after protobuf's varint that begins at {@code from}; -1 if it does not end before {@code to}. */
    private static int varintEnd(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] >= 0) {
                return at + 1;
            }
        }
        return -1;
    }

    /** Position after the field with this tag; {@code from} if another begins there, because 0 is left out. */
    private static int fieldEnd(byte[] bytes, int from, int to, byte tag) {
        return from < to && bytes[from] == tag ? Math.max(from, varintEnd(bytes, from + 1, to)) : from;
    }

    /** The varint from {@code from} to {@code end}. */
    private static long varint(byte[] bytes, int from, int end) {
        long value = 0;
        for (int at = end - 1; at >= from; at--) {
            value = value << 7 | (bytes[at] & 0x7F);
        }
        return value;
    }
}
