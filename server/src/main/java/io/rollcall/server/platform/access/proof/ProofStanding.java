package io.rollcall.server.platform.access.proof;

import java.time.Instant;

/** Whether a proof counts at some moment. */
public sealed interface ProofStanding {
    enum Valid implements ProofStanding {
        FULLY,
        /** The proof has expired while its issuer is down. Only lines with the roles read and register apply. */
        IN_GRACE
    }

    /** The cause goes to the caller and the log, so it must contain no token. */
    record Invalid(String cause) implements ProofStanding {}

    /** Runs for each request, on any thread. It must be quick, and must not keep a token or its claims. */
    @FunctionalInterface
    interface Check {
        ProofStanding at(Instant now);
    }
}
