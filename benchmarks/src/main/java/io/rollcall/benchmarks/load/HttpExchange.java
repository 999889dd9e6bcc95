package io.rollcall.benchmarks.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** HTTP/1.1. Reads only the status and the length of an answer, and then skips its body. */
final class HttpExchange extends Exchange {
    private static final int MAX_HEAD = 8_192;
    private static final int MAX_QUOTED = 500;
    private static final byte[] LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHUNKED = "transfer-encoding: chunked".getBytes(StandardCharsets.US_ASCII);

    private final ByteChannel wire;
    private final ByteBuffer in = ByteBuffer.allocateDirect(256 * 1_024);
    private ByteBuffer out = ByteBuffer.allocate(0);
    private long bodyLeft = -1;
    /** Whether the rest of the answer is chunked; {@code bodyLeft} is not a byte count then. */
    private boolean chunked;

    private final Chunks chunks = new Chunks();
    private int status;

    HttpExchange(int port, Optional<SSLContext> tls) throws IOException {
        super(port);
        wire = tls.isPresent() ? new TlsChannel(channel, tls.get()) : channel;
    }

    @Override
    void send(byte[] request) throws IOException {
        out = ByteBuffer.wrap(request);
        bodyLeft = -1;
        in.clear();
        write();
    }

    private void write() throws IOException {
        wire.write(out);
        key().interestOps(out.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }

    @Override
    boolean advance() throws IOException {
        SelectionKey ready = key();
        if (ready.isWritable()) {
            write();
        }
        while (ready.isReadable()) {
            int read = wire.read(in);
            if (read < 0) {
                throw new IOException("the server closed the connection on " + request.name());
            }
            if (read == 0) {
                return false;
            }
            if (bodyLeft < 0) {
                readHead();
            } else if (chunked) {
                readChunks(0, in.position());
                in.clear();
            } else {
                bodyLeft -= read;
                in.clear();
            }
            if (bodyLeft == 0) {
                return true;
            }
        }
        return false;
    }

    private void readHead() throws IOException {
        int filled = in.position();
        for (int i = 3; i < filled; i++) {
            if (in.get(i) == '\n' && in.get(i - 1) == '\r' && in.get(i - 2) == '\n') {
                status = (in.get(9) - '0') * 100 + (in.get(10) - '0') * 10 + in.get(11) - '0';
                readLength(i);
                bodyLeft = chunked ? 1 : bodyLength - (filled - i - 1);
                if (status != request.expected()) {
                    throw new UnexpectedAnswerException(request.name(), status, text(i + 1, filled));
                }
                if (bodyLeft < 0) {
                    throw new IOException(request.name() + ": the answer is longer than its Content-Length");
                }
                if (chunked) {
                    readChunks(i + 1, filled);
                }
                in.clear();
                return;
            }
        }
        if (filled > MAX_HEAD) {
            throw new IOException("the head of an answer is longer than " + MAX_HEAD + " bytes");
        }
    }

    /** The received part of a body, for an error message. */
    private String text(int from, int to) {
        byte[] bytes = new byte[Math.min(to - from, MAX_QUOTED)];
        in.get(from, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private void readChunks(int from, int to) throws IOException {
        bodyLeft = chunks.parse(in, from, to) ? 0 : 1;
        bodyLength = chunks.bodyLength();
    }

    /** Reads the length of the body from the headers, which an answer up to {@code end} must have. */
    private void readLength(int end) throws IOException {
        chunked = false;
        bodyLength = 0;
        int at = status == 204 ? -1 : valueOf(LENGTH, end);
        if (at >= 0) {
            for (; in.get(at) != '\r'; at++) {
                bodyLength = in.get(at) == ' ' ? bodyLength : bodyLength * 10 + in.get(at) - '0';
            }
        } else if (status != 204) {
            chunked = valueOf(CHUNKED, end) >= 0;
            if (!chunked) {
                throw new IOException("an answer has neither Content-Length nor chunks");
            }
            chunks.begin();
        }
    }

    /** Returns the position after a line prefix in the head; -1 if no line has it. */
    private int valueOf(byte[] words, int end) {
        for (int i = 0; i + words.length < end; i++) {
            if (in.get(i) == '\n' && begins(words, i + 1)) {
                return i + 1 + words.length;
            }
        }
        return -1;
    }

    private boolean begins(byte[] words, int from) {
        for (int i = 0; i < words.length; i++) {
            byte c = in.get(from + i);
            if ((c >= 'A' && c <= 'Z' ? c + 32 : c) != words[i]) {
                return false;
            }
        }
        return true;
    }
}
