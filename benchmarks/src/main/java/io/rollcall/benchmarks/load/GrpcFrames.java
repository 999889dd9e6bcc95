package io.rollcall.benchmarks.load;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Encodes unary gRPC calls over HTTP/2 (RFC 9113). Supports only what a load program needs that sends one request at a
 * time and knows the answers.
 */
public final class GrpcFrames {
    public static final int HEAD = 9;
    private static final int STREAM_AT = 5;
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    static final int RESET = 3;
    public static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GO_AWAY = 7;
    static final int WINDOW_UPDATE = 8;

    public static final int END_STREAM = 1;
    public static final int ACKNOWLEDGED = 1;
    private static final int END_HEADERS = 4;

    /** Indexes of the static table of HPACK (RFC 7541). */
    private static final int METHOD_POST = 3;

    private static final int SCHEME_HTTP = 6;
    private static final int PATH = 4;
    private static final int AUTHORITY = 1;

    /** Flow control window of a connection: larger than all answers of a run. */
    private static final int WIDE_WINDOW = 1 << 30;

    private GrpcFrames() {}

    /** The connection preface of a client: default settings, and a window that never fills. */
    public static byte[] preface() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(frame(SETTINGS, 0, new byte[0]));
        out.writeBytes(frame(
                WINDOW_UPDATE, 0, ByteBuffer.allocate(4).putInt(WIDE_WINDOW).array()));
        return out.toByteArray();
    }

    /** Encodes a complete call. The caller sets its {@linkplain #number stream number}. */
    public static byte[] call(String path, byte[] message) {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        headers.write(0x80 | METHOD_POST);
        headers.write(0x80 | SCHEME_HTTP);
        headers.write(PATH);
        text(headers, path);
        headers.write(AUTHORITY);
        text(headers, "localhost");
        for (Map.Entry<String, String> header :
                List.of(Map.entry("content-type", "application/grpc"), Map.entry("te", "trailers"))) {
            headers.write(0);
            text(headers, header.getKey());
            text(headers, header.getValue());
        }
        ByteBuffer data = ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(frame(HEADERS, END_HEADERS, headers.toByteArray()));
        out.writeBytes(frame(DATA, END_STREAM, data.array()));
        return out.toByteArray();
    }

    /** Sets the stream number in both frames of a call. */
    public static void number(byte[] call, int stream) {
        ByteBuffer.wrap(call).putInt(STREAM_AT, stream).putInt(HEAD + length(call, 0) + STREAM_AT, stream);
    }

    /** Turns a call into the first message of a stream. */
    public static void keepOpen(byte[] call) {
        call[HEAD + length(call, 0) + 4] = 0;
    }

    /** Length of the call's data frame, which counts against the server's window. */
    static int dataLength(byte[] call) {
        return length(call, HEAD + length(call, 0));
    }

    private static int length(byte[] bytes, int frame) {
        return ByteBuffer.wrap(bytes).getInt(frame) >>> 8;
    }

    /** Encodes a frame of the connection itself. */
    public static byte[] frame(int kind, int flags, byte[] content) {
        return ByteBuffer.allocate(HEAD + content.length)
                .putInt((content.length << 8) | kind)
                .put((byte) flags)
                .putInt(0)
                .put(content)
                .array();
    }

    /** Encodes a Protobuf field with bytes. */
    static void field(ByteArrayOutputStream message, int number, byte[] content) {
        message.write((number << 3) | 2);
        int length = content.length;
        for (; length > 0x7f; length >>>= 7) {
            message.write((length & 0x7f) | 0x80);
        }
        message.write(length);
        message.writeBytes(content);
    }

    private static void text(ByteArrayOutputStream out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        if (bytes.length > 126) {
            throw new IllegalArgumentException("a header name or value is longer than 126 bytes: " + text);
        }
        out.write(bytes.length);
        out.writeBytes(bytes);
    }
}
