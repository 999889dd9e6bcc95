package io.rollcall.client.internal.http;

import io.rollcall.client.wire.TooLargeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Incremental parser for Server-Sent Events. Bytes may arrive in pieces of any size. Lines end with CR, LF or both.
 * Unknown fields and events without data are skipped. A line or event above the limit is an error. Not thread-safe.
 */
final class EventStream {
    /** Longest event id. The client sends it back in a URL, which limits its length. */
    static final int MAX_ID = 16 << 10;

    private static final int MAX_TYPE = 256;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final long limit;
    private final Sink sink;
    private final GrowingBytes line = new GrowingBytes();
    private final GrowingBytes data = new GrowingBytes();
    private boolean hasData;
    private String type = "";
    private String id = "";
    private boolean afterCarriageReturn;
    private boolean atStart = true;

    /** Receives the content of the stream in order. */
    interface Sink {
        /** Called for each event. The default type is {@code message}; the id is null if there is none. */
        void event(String type, byte[] data, @Nullable String id) throws IOException;

        /** Called for each comment line. */
        void comment();
    }

    /** @param limit largest line, and largest data of one event, in bytes */
    EventStream(long limit, Sink sink) {
        this.limit = limit;
        this.sink = sink;
    }

    /** Gives access to its bytes without a copy. */
    private static final class GrowingBytes extends ByteArrayOutputStream {
        byte[] array() {
            return buf;
        }
    }

    /** Parses the next bytes. After an exception, the parser cannot be used any more. */
    void feed(ByteBuffer bytes) throws IOException {
        byte[] piece = new byte[bytes.remaining()];
        bytes.get(piece);
        int from = 0;
        for (int i = 0; i < piece.length; i++) {
            byte one = piece[i];
            if (one == '\n' && afterCarriageReturn) {
                from = i + 1;
            } else if (one == '\n' || one == '\r') {
                append(line, piece, from, i, "line");
                from = i + 1;
                endOfLine(line.array(), line.size());
            }
            afterCarriageReturn = one == '\r';
        }
        append(line, piece, from, piece.length, "line");
    }

    private void append(GrowingBytes to, byte[] from, int start, int end, String what) throws IOException {
        if (to.size() + (long) end - start > limit) {
            throw new TooLargeException("a " + what + " of the stream", limit);
        }
        to.write(from, start, end - start);
    }

    private void endOfLine(byte[] text, int end) throws IOException {
        int start = atStart && end >= 3 && Arrays.equals(text, 0, 3, BYTE_ORDER_MARK, 0, 3) ? 3 : 0;
        atStart = false;
        line.reset();
        int colon = start;
        while (colon < end && text[colon] != ':') {
            colon++;
        }
        int value = Math.min(colon + 1, end);
        if (value < end && text[value] == ' ') {
            value++;
        }
        if (start == end) {
            endOfEvent();
        } else if (colon == start) {
            sink.comment();
        } else {
            field(text(text, start, Math.min(colon, start + MAX_TYPE)), text, value, end);
        }
    }

    private void field(String name, byte[] text, int from, int to) throws IOException {
        switch (name) {
            case "data" -> {
                if (hasData) {
                    append(data, new byte[] {'\n'}, 0, 1, "event");
                }
                append(data, text, from, to, "event");
                hasData = true;
            }
            case "event" -> type = text(text, from, Math.min(to, from + MAX_TYPE));
            case "id" -> {
                if (to - from > MAX_ID) {
                    throw new TooLargeException("an id of the stream", MAX_ID);
                }
                id = text(text, from, to);
            }
            default -> {
                // Ignores "retry", because the client has its own backoff, and unknown fields.
            }
        }
    }

    private static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }

    private void endOfEvent() throws IOException {
        if (hasData) {
            sink.event(type.isEmpty() ? "message" : type, data.toByteArray(), id.isEmpty() ? null : id);
        }
        data.reset();
        hasData = false;
        type = "";
        id = "";
    }
}
