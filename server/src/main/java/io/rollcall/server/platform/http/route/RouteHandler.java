package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.http.reply.Reply;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.jspecify.annotations.Nullable;

/** Calls the method that a route leads to. */
public interface RouteHandler {
    /** Answers a request; null if the handler writes the response itself. The body must not be modified. */
    @Nullable
    Reply answer(Request request, Response response, byte[] body) throws Exception;

    /** Like {@link DirectResource#refusal}. */
    default @Nullable Reply refusal(Request request) {
        return null;
    }
}
