package io.rollcall.benchmarks.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/**
 * Unary gRPC calls, one at a time. An answer with a message and an end of stream is a success. An end of stream without
 * a message is a failure, whose reason is not decoded.
 */
final class GrpcExchange extends Exchange {
    private static final int FIRST_WINDOW = 65_535;

    private final ByteBuffer in = ByteBuffer.allocateDirect(256 * 1_024).limit(0);
    private final ByteBuffer out = ByteBuffer.allocateDirect(64 * 1_024);
    private int stream = -1;
    private long window = FIRST_WINDOW;
    private boolean inFlight;

    GrpcExchange(int port) throws IOException {
        super(port);
        out.put(GrpcFrames.preface());
    }

    @Override
    void register(Selector selector) throws IOException {
        super.register(selector);
        write();
    }

    @Override
    void send(byte[] request) throws IOException {
        inFlight = true;
        stream += 2;
        byte[] call = request.clone();
        GrpcFrames.number(call, stream);
        window -= GrpcFrames.dataLength(call);
        if (window < 0) {
            throw new IOException("the server's flow control window is full, and this client does not wait");
        }
        enqueue(call);
    }

    private void enqueue(byte[] bytes) throws IOException {
        if (out.remaining() < bytes.length) {
            throw new IOException("the server does not read");
        }
        out.put(bytes);
        write();
    }

    private void write() throws IOException {
        out.flip();
        channel.write(out);
        out.compact();
        key().interestOps(out.position() > 0 ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    @Override
    boolean advance() throws IOException {
        if (key().isWritable()) {
            write();
        }
        if (!key().isReadable()) {
            return false;
        }
        in.compact();
        int read = channel.read(in);
        in.flip();
        if (read < 0) {
            throw new IOException("the server closed the connection on " + request.name());
        }
        boolean whole = false;
        while (in.remaining() >= GrpcFrames.HEAD) {
            int head = in.getInt(in.position());
            int length = head >>> 8;
            if (in.remaining() < GrpcFrames.HEAD + length) {
                break;
            }
            int flags = in.get(in.position() + 4);
            boolean ofConnection = in.getInt(in.position() + 5) == 0;
            in.position(in.position() + GrpcFrames.HEAD);
            byte[] content = new byte[length];
            in.get(content);
            whole |= handle(head & 0xff, flags, ofConnection, content);
        }
        return whole;
    }

    /** Handles a frame. Returns true at the end of an answer. */
    private boolean handle(int kind, int flags, boolean ofConnection, byte[] content) throws IOException {
        switch (kind) {
            case GrpcFrames.DATA -> bodyLength += content.length;
            case GrpcFrames.HEADERS -> {
                if ((flags & GrpcFrames.END_STREAM) != 0) {
                    return ended();
                }
            }
            case GrpcFrames.SETTINGS -> acknowledge(kind, flags, new byte[0]);
            case GrpcFrames.PING -> acknowledge(kind, flags, content);
            case GrpcFrames.WINDOW_UPDATE ->
                window += ofConnection ? ByteBuffer.wrap(content).getInt() : 0;
            case GrpcFrames.RESET -> {
                // A server may reset a stream without an error after its complete answer (RFC 9113, section 8.1).
                int code = ByteBuffer.wrap(content).getInt();
                if (code != 0) {
                    throw new IOException("the server aborted " + request.name() + " with the error code " + code);
                }
            }
            case GrpcFrames.GO_AWAY ->
                throw new IOException("the server aborted " + request.name() + " with a frame of type " + kind);
            default -> {}
        }
        return false;
    }

    private boolean ended() throws IOException {
        if (bodyLength == 0 || !inFlight) {
            throw new IOException(request.name() + " was answered by an error");
        }
        inFlight = false;
        return true;
    }

    private void acknowledge(int kind, int flags, byte[] content) throws IOException {
        if ((flags & GrpcFrames.ACKNOWLEDGED) == 0) {
            enqueue(GrpcFrames.frame(kind, GrpcFrames.ACKNOWLEDGED, content));
        }
    }
}
