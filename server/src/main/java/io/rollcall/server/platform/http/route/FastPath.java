package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.http.reply.Reply;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/** Answers the frequent requests of a route exactly as its resource would. */
public interface FastPath {
    /**
     * Answers without blocking, with a {@link Reply.Whole} or a {@link Reply.Later}; null, with nothing changed, if the
     * resource must answer.
     */
    @Nullable
    Reply answer(HttpRequestPacket request, byte[] body, int mostBytes);
}
