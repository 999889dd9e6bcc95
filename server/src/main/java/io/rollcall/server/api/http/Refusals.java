package io.rollcall.server.api.http;

import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.registry.Outcome;

/** Converts the refusals of the registry to the problem documents of HTTP. */
public final class Refusals {

    private Refusals() {}

    public static Problem problem(Outcome.Refused refused) {
        String why = refused.why();
        return switch (refused.reason()) {
            case FORBIDDEN -> new Problem(ProblemCode.NOT_ALLOWED, why);
            case TOKEN_EXPIRED -> new Problem(ProblemCode.UNKNOWN_CREDENTIALS, why);
            case ADDRESS_NOT_ALLOWED -> new Problem(ProblemCode.ADDRESS_NOT_ALLOWED, why);
            case WRONG_MODE -> new Problem(ProblemCode.WRONG_MODE, why);
            case PRECONDITION_FAILED -> new Problem(ProblemCode.PRECONDITION_FAILED, why);
            case FULL -> Problem.registryFull(why);
            case NOT_READY -> Problem.notReady(why);
            case NO_QUORUM -> new Problem(ProblemCode.NO_QUORUM, why + "; nothing was changed", 1);
            case IN_DOUBT ->
                new Problem(
                        ProblemCode.IN_DOUBT,
                        why + "; it may have been committed, or be yet: asking for the same again does no harm",
                        1);
            case DISK_FULL -> new Problem(ProblemCode.DISK_FULL, why);
            case NO_STORE -> new Problem(ProblemCode.NO_STORE, why, 30);
        };
    }

    /** Converts the refusal of a consistent read. A read changes nothing, so IN_DOUBT becomes NO_QUORUM. */
    public static Problem ofRead(Outcome.Refused refused) {
        return problem(
                refused.reason() == Outcome.Reason.IN_DOUBT
                        ? new Outcome.Refused(Outcome.Reason.NO_QUORUM, refused.why())
                        : refused);
    }
}
