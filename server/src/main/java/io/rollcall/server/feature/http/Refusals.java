package io.rollcall.server.feature.http;

import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.registry.Outcome;

/** Converts the refusals of the registry to the problem documents of HTTP. */
public final class Refusals {

    private Refusals() {}

    public static Problem problem(Outcome.Refused refused) {
        String why = refused.why();
        return switch (refused.reason()) {
            case FORBIDDEN -> new Problem(403, "Not allowed", why);
            case WRONG_MODE -> new Problem(409, "Kept in the other mode", why);
            case PRECONDITION_FAILED -> new Problem(412, "Precondition failed", why);
            case FULL -> Problem.registryFull(why);
            case NOT_READY -> Problem.notReady(why);
            case NO_QUORUM -> noQuorum(why + "; nothing was changed");
            case IN_DOUBT ->
                noQuorum(why + "; it may have been committed, or be yet: asking for the same again does no harm");
            case DISK_FULL -> new Problem(507, "Insufficient storage", why);
            case NO_STORE -> new Problem(503, "Persistent entries are out of service", why, 30);
        };
    }

    /** The problem of a consistent read, which changes nothing in any case. */
    public static Problem ofRead(Outcome.Refused refused) {
        return problem(
                refused.reason() == Outcome.Reason.IN_DOUBT
                        ? new Outcome.Refused(Outcome.Reason.NO_QUORUM, refused.why())
                        : refused);
    }

    private static Problem noQuorum(String why) {
        return new Problem(503, "Persistent entries are unavailable for now", why, 1);
    }
}
