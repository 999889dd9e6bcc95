package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.registry.Registry;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/** Answers plain requests to cancel a known instance, as {@link EurekaInstanceResource} would. */
record FastCancels(Registry registry) implements FastPath {
    private static final Reply.Whole CANCELLED = Reply.empty(200);

    @Override
    public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
        if (request.getContentLength() > 0
                || !request.getQueryStringDC().isNull()
                || !PlainHead.hasPlainHeaders(request.getHeaders(), false)) {
            return null;
        }
        InstanceKey key =
                PlainHead.instance(HeaderBytes.bytes(request.getRequestURIRef().getRequestURIBC()));
        return key == null ? null : PlainChanges.by(request, () -> cancel(key));
    }

    private @Nullable Reply cancel(InstanceKey key) {
        if (registry.entries().holds(key)) {
            return PlainChanges.propose(registry, Registry.cancellation(key), CANCELLED);
        }
        // If this node steps back, the resource gives the reason.
        return registry.replica().has(key)
                        && registry.replica().cancel(key, RequestOrigin.CLIENT) instanceof RequestOutcome.Done
                ? CANCELLED
                : null;
    }
}
