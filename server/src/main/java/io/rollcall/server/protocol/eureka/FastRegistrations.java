package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Registry;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.jspecify.annotations.Nullable;

/** Parses plain registrations in JSON, and makes the same change as {@link ApplicationResource}. */
record FastRegistrations(Registry registry, InstantSource wall) implements FastPath {
    /** The only query that is answered here. */
    private static final String PERSISTENT = Parameters.EPHEMERAL + "=false";

    @Override
    public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
        DataChunk query = request.getQueryStringDC();
        ByteChunk path = HeaderBytes.bytes(request.getRequestURIRef().getRequestURIBC());
        if (path == null
                || request.getContentLength() <= 0
                || (!query.isNull() && !query.equals(PERSISTENT))
                || !PlainHead.hasPlainHeaders(request.getHeaders(), true)) {
            return null;
        }
        int name = PlainHead.startOfName(path.getBuffer(), path.getStart(), path.getEnd());
        if (name < 0) {
            return null;
        }
        String application = PlainHead.text(path.getBuffer(), name, path.getEnd());
        Change.Register change;
        Mode mode;
        try {
            RegisteredInstance incoming = EurekaJson.readRegistration(body, wall.millis());
            change = ApplicationResource.registration(
                    request, application, incoming, query.isNull() ? null : Mode.PERSISTENT);
            mode = registry.mode(change);
        } catch (MalformedDocumentException | InvalidInstanceException | ProblemException malformed) {
            // The resource reports the problem.
            return null;
        }
        Caller caller = HttpCallers.asRegistrant(HttpCallers.client(request), request);
        return mode == Mode.EPHEMERAL ? apply(change, caller).join() : new Reply.Later(() -> apply(change, caller));
    }

    /** Complete at once for an ephemeral instance. */
    private CompletableFuture<Reply.Whole> apply(Change change, Caller caller) {
        try {
            return registry.apply(change, caller)
                    .settled()
                    .thenApply(outcome -> EurekaAnswers.reply(outcome, EurekaAnswers.REGISTERED));
        } catch (InvalidInstanceException invalid) {
            return CompletableFuture.completedFuture(
                    Problem.badRequest(String.valueOf(invalid.getMessage())).reply());
        }
    }
}
