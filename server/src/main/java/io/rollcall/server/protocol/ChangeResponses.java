package io.rollcall.server.protocol;

import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.ProposeResult.Fate;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.registry.ChangeResult;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Converts the result of a change to a response. Runs on the thread that completes it, and must be fast. */
public final class ChangeResponses {
    private ChangeResponses() {}

    public interface Conversion {
        Response ephemeral(RequestOutcome outcome);

        Response committed(ProposeResult.Committed committed);

        default Response wrongMode(String why) {
            return Problem.badRequest(why).response();
        }

        /** The response if the entry does not exist. It has no body, because Eureka clients would try to parse one. */
        default Response missing() {
            return Response.status(404).build();
        }
    }

    public static CompletionStage<Response> answer(ChangeResult decided, Conversion to) {
        if (decided instanceof ChangeResult.Persistent persistent) {
            return persistent.result().thenApply(result -> answer(result, to));
        }
        if (decided instanceof ChangeResult.Later later) {
            return later.decided().thenCompose(known -> answer(known, to));
        }
        return CompletableFuture.completedFuture(
                decided instanceof ChangeResult.Ephemeral ephemeral
                        ? to.ephemeral(ephemeral.outcome())
                        : to.wrongMode(((ChangeResult.WrongMode) decided).why()));
    }

    private static Response answer(ProposeResult result, Conversion to) {
        if (result instanceof ProposeResult.Committed committed) {
            return to.committed(committed);
        }
        return result instanceof ProposeResult.Missing ? to.missing() : failure(result);
    }

    /** The reply outside Jersey, with the same content as the response. */
    public static Reply.Whole reply(ProposeResult result, Reply.Whole committed) {
        if (result instanceof ProposeResult.Committed) {
            return committed;
        }
        return result instanceof ProposeResult.Missing
                ? Reply.empty(404)
                : problem(result).reply();
    }

    /** The response if the store did not accept a command or a barrier. */
    public static Response failure(ProposeResult result) {
        return problem(result).response();
    }

    private static Problem problem(ProposeResult result) {
        if (result instanceof ProposeResult.Conflict conflict) {
            String why = conflict.version() == 0
                    ? "there is no persistent entry of this id"
                    : "the entry has version " + conflict.version();
            return new Problem(412, "Precondition failed", why);
        }
        if (result instanceof ProposeResult.NoQuorum none) {
            return noQuorum(none.why(), none.fate() == Fate.UNKNOWN);
        }
        if (result instanceof ProposeResult.DiskFull full) {
            return new Problem(507, "Insufficient storage", full.why());
        }
        if (result instanceof ProposeResult.Full full) {
            return Problem.registryFull(full.why());
        }
        return refused(((ProposeResult.Refused) result).why());
    }

    public static Problem noQuorum(String why, boolean mayHappen) {
        String fate = mayHappen
                ? "; it may have been committed, or be yet: asking for the same again does no harm"
                : "; nothing was changed";
        return new Problem(503, "Persistent entries are unavailable for now", why + fate, 1);
    }

    public static Problem refused(String why) {
        return new Problem(503, "Persistent entries are out of service", why, 30);
    }
}
