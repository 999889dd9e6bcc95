package io.rollcall.replication.peer;

import io.rollcall.replication.wire.PeerRequest;
import java.util.function.Consumer;

/**
 * Sends requests to peers and returns their answers. A transport may lose, delay or duplicate requests and answers. It
 * must never deliver an answer that the peer did not give.
 */
@FunctionalInterface
public interface PeerTransport {
    /** A request whose bytes depend on the release of the process that gets them. Only the transport knows that in time. */
    @FunctionalInterface
    interface Request {
        /** Returns bytes that must not be changed. Any thread may call it. */
        byte[] encodeFor(int release);
    }

    /**
     * Sends a request. Never blocks or throws. Calls {@code whenDone} exactly once, within a bounded time, on any thread.
     */
    void send(PeerAddress to, PeerRequest.Kind kind, Request request, Consumer<PeerReply> whenDone);
}
