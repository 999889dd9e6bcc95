package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.http.reply.Reply;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * A resource that is called without Jersey, whose streams block on slow clients. Each route is a public method with the
 * parameters {@code (Request request, byte[] body)} that returns a {@link Reply}, or null if it answers by itself. It
 * may have several annotations for HTTP methods.
 */
public interface DirectResource {
    /** Refuses a request before its body is read; null to accept it. Must not block. */
    default @Nullable Reply refusal(Request request) {
        return null;
    }
}
