package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.Registry;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.jspecify.annotations.Nullable;

/** Parses plain requests to cancel a known instance, and makes the same change as {@link EurekaInstanceResource}. */
record FastCancels(Registry registry) implements FastPath {

    @Override
    public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
        if (request.getContentLength() > 0
                || !request.getQueryStringDC().isNull()
                || !PlainHead.hasPlainHeaders(request.getHeaders(), false)) {
            return null;
        }
        InstanceKey key = PlainHead.instance(request);
        LiveInstance stored = key == null ? null : registry.own(key);
        if (stored == null) {
            return null;
        }
        Caller caller;
        try {
            caller = HttpCallers.withRegistration(HttpCallers.client(request), request);
        } catch (ProblemException malformed) {
            return null;
        }
        if (stored.kind().isPersistent()) {
            return new Reply.Later(() -> registry.apply(new Change.Cancel(stored.key()), caller)
                    .settled()
                    .thenApply(outcome -> EurekaAnswers.reply(outcome, EurekaAnswers.OK)));
        }
        // The instance may have changed its mode meanwhile. The resource then cancels the entry.
        Change cancel = new Change.Cancel(stored.key(), Mode.EPHEMERAL, Precondition.NONE);
        Outcome outcome = registry.apply(cancel, caller);
        boolean isLate =
                outcome instanceof Outcome.Refused refused && refused.reason() == Outcome.Reason.PRECONDITION_FAILED;
        return outcome.isSuccess() || isLate ? EurekaAnswers.reply(outcome, EurekaAnswers.OK) : null;
    }
}
