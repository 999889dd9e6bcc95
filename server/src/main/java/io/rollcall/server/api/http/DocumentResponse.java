package io.rollcall.server.api.http;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Creates responses whose size follows from the registry, so that a large one is never in memory as a whole. */
public final class DocumentResponse {
    static final int MAX_BUFFERED_BYTES = 2 << 20;

    private DocumentResponse() {}

    /**
     * Starts a response with status 200. A small document is sent with its length. A large one is written a second time,
     * while it is sent.
     */
    public static Response.ResponseBuilder of(StreamingOutput document) {
        Buffer buffer = new Buffer();
        try {
            document.write(buffer);
        } catch (TooLargeException tooLarge) {
            return Response.ok(document);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return Response.ok(buffer.bytes.toByteArray()).header("Content-Length", buffer.bytes.size());
    }

    private static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    private static final class Buffer extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(1_024);

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] more, int from, int length) throws IOException {
            if (bytes.size() + length > MAX_BUFFERED_BYTES) {
                throw new TooLargeException();
            }
            bytes.write(more, from, length);
        }
    }
}
