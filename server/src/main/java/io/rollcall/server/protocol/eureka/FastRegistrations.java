package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.raft.entry.Command;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.server.platform.http.guard.BodyAccess;
import io.rollcall.server.platform.http.guard.ClientAddress;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.protocol.Parameters;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.RegistrationOptions;
import io.rollcall.server.registry.Registry;
import java.time.InstantSource;
import java.util.Optional;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.jspecify.annotations.Nullable;

/** Answers plain registrations in JSON, as {@link ApplicationResource} would. */
record FastRegistrations(Registry registry, InstantSource wall) implements FastPath {
    /** The only query that is answered here. */
    private static final String PERSISTENT = Parameters.EPHEMERAL + "=false";

    private static final Reply.Whole REGISTERED = Reply.empty(204);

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
        RegistrationOptions asked = new RegistrationOptions(
                query.isNull() ? Optional.empty() : Optional.of(Mode.PERSISTENT),
                ClientAddress.of(request.getConnection()));
        return PlainChanges.by(request, () -> register(request, application, body, asked));
    }

    private @Nullable Reply register(
            HttpRequestPacket request, String application, byte[] body, RegistrationOptions asked) {
        try {
            RegisteredInstance incoming = EurekaJson.readRegistration(body, wall.millis());
            if (!incoming.key().app().equals(InstanceKey.appName(application))
                    || !BodyAccess.permits(request, incoming.instance())) {
                return null;
            }
            if (asked.mode().isEmpty() && registry.registerEphemeral(incoming)) {
                return REGISTERED;
            }
            Command command = registry.persistentRegistration(incoming.instance(), asked);
            return command == null ? null : PlainChanges.propose(registry, command, REGISTERED);
        } catch (MalformedDocumentException | InvalidInstanceException refused) {
            // The resource repeats the check and reports the problem.
            return null;
        } catch (RegistryFullException full) {
            return Problem.registryFull(String.valueOf(full.getMessage())).reply();
        }
    }
}
