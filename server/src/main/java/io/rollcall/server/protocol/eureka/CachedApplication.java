package io.rollcall.server.protocol.eureka;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.watch.CallerTable;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.jspecify.annotations.Nullable;

/** Answers plain reads of one application from the cache, as {@link ApplicationResource} would. */
record CachedApplication(RegistryReader reader, CallerTable callers) implements FastPath {
    @Override
    public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
        ByteChunk path = HeaderBytes.path(request);
        int name = PlainHead.startOfName(path.getBuffer(), path.getStart(), path.getEnd());
        if (name < 0 || !PlainHead.hasPlainHeaders(request.getHeaders(), false)) {
            return null;
        }
        String stored = ContextPath.namespace(request).stored(PlainHead.text(path.getBuffer(), name, path.getEnd()));
        Reply reply = Negotiation.cached(reader, new Query.OneApplication(stored), request, mostBytes);
        if (reply != null) {
            callers.read(EurekaFeature.interest(request, Namespace.shown(stored)));
        }
        return reply;
    }
}
