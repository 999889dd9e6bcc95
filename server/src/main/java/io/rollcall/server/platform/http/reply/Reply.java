package io.rollcall.server.platform.http.reply;

import jakarta.ws.rs.core.StreamingOutput;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.jspecify.annotations.Nullable;

/** A response that Jersey does not write. A resource of Jersey can return one as the entity of its response. */
public sealed interface Reply {
    /** A response in memory. Clients that read the same array share its memory. */
    record Whole(HttpStatus status, Map<String, String> headers, ByteBuffer body) implements Reply {
        public int length() {
            return body.remaining();
        }

        /** The array that holds the body; null if the body is outside the heap. */
        @SuppressWarnings("ByteBufferBackingArray") // for its identity and size only
        byte @Nullable [] array() {
            return body.hasArray() ? body.array() : null;
        }
    }

    /** A large response with status 200, in arrays that other responses may share. Clients of one answer share the list. */
    record InPieces(Map<String, String> headers, List<byte[]> pieces, long length) implements Reply {}

    /** A response of unknown length with status 200, which is written while it is sent. */
    record Streamed(Map<String, String> headers, StreamingOutput body) implements Reply {}

    /**
     * A response that is known later. Nothing has changed before {@code start} is called, and then the response must
     * come at some point, on any thread.
     */
    record Later(Supplier<CompletableFuture<Whole>> start) implements Reply {}

    /**
     * The answer of a direct resource to a long poll, on a route that is not
     * immediate. The request waits without a thread. The resource must limit how many wait, as watchers.
     *
     * @param until must complete within a minute: Grizzly notices a disconnected client only when it writes
     * @param then creates the response, on a worker
     */
    record Deferred(CompletableFuture<?> until, Supplier<Reply> then) implements Reply {}

    static Whole of(int status, Map<String, String> headers, byte[] body) {
        // Grizzly does not know this status, and would call it CUSTOM. Jersey sends no text.
        HttpStatus known = status == 507 ? HttpStatus.newHttpStatus(status, "") : HttpStatus.getHttpStatus(status);
        return new Whole(known, headers, ByteBuffer.wrap(body));
    }

    static Whole empty(int status) {
        return of(status, Map.of(), new byte[0]);
    }
}
