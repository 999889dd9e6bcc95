package io.rollcall.client.internal.net;

import io.rollcall.client.wire.LimitedInputStream;
import io.rollcall.client.wire.TooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The body of one answer, by the rules of RFC 9112, section 6.3. A read throws if the body is cut off. Not thread-safe.
 */
final class AnswerBody extends InputStream {
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");
    private static final Pattern CHUNK = Pattern.compile("([0-9A-Fa-f]{1,16})[ \t]*(;.*)?");

    private enum State {
        FIRST_CHUNK,
        NEXT_CHUNK,
        /** The body ends after the remaining bytes. */
        LAST_BYTES,
        UNTIL_CLOSE
    }

    private final InputStream in;
    private State state = State.LAST_BYTES;

    /** The number of unread bytes in the body, or in its current chunk. */
    private long remaining;

    AnswerBody(AnswerHead head, InputStream in) throws IOException {
        this.in = in;
        if (head.status() == 204 || head.status() == 304) {
            return;
        }
        String coding = head.header("Transfer-Encoding");
        String length = head.header("Content-Length");
        if (coding.equalsIgnoreCase("chunked")) {
            state = State.FIRST_CHUNK;
        } else if (!coding.isEmpty() && !coding.equalsIgnoreCase("identity")) {
            throw new IOException("its Transfer-Encoding is not chunked");
        } else if (length.isEmpty()) {
            state = State.UNTIL_CLOSE;
        } else if (LENGTH.matcher(length).matches()) {
            remaining = Long.parseLong(length);
        } else {
            throw new IOException("its Content-Length is not one number");
        }
    }

    /** Whether the connection's next byte would belong to another answer. */
    boolean isComplete() {
        return state == State.LAST_BYTES && remaining == 0;
    }

    /** Reads the whole body. Fails without reading if the announced length exceeds {@code maxBytes}. */
    byte[] readAll(long maxBytes) throws IOException {
        if (remaining <= maxBytes) {
            int limit = (int) Math.min(state == State.LAST_BYTES ? remaining : maxBytes, Integer.MAX_VALUE - 8);
            byte[] all = readNBytes(limit);
            if (read() < 0) {
                return all;
            }
        }
        throw new TooLargeException("the response", maxBytes);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0 || state == State.UNTIL_CLOSE) {
            return in.read(into, offset, length);
        }
        if (remaining == 0 && state != State.LAST_BYTES) {
            beginChunk();
        }
        if (remaining == 0) {
            return -1;
        }
        int read = in.read(into, offset, (int) Math.min(length, remaining));
        if (read < 0) {
            throw AnswerHead.cutOff();
        }
        remaining -= read;
        return read;
    }

    private void beginChunk() throws IOException {
        InputStream lines = new LimitedInputStream(in, AnswerHead.MAX_BYTES);
        if (state == State.NEXT_CHUNK && !AnswerHead.line(lines).isEmpty()) {
            throw new IOException("a chunk is longer than its size");
        }
        Matcher line = CHUNK.matcher(AnswerHead.line(lines));
        long size = line.matches() ? Long.parseUnsignedLong(line.group(1), 16) : -1;
        if (size < 0) {
            throw new IOException("a chunk has no valid size");
        }
        if (size == 0) {
            AnswerHead.fields(lines);
        }
        remaining = size;
        state = size == 0 ? State.LAST_BYTES : State.NEXT_CHUNK;
    }
}
