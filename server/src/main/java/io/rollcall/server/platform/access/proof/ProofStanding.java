package io.rollcall.server.platform.access.proof;

import java.time.Instant;

/** Whether a token, a certificate or a sign-in is valid at a given moment. */
public sealed interface ProofStanding {
    enum Valid implements ProofStanding {
        FULLY,
        /** The token has expired while its issuer is down. Only lines with the roles read and register apply. */
        IN_GRACE,

        /** The token has expired, and its issuer serves keys. Lines with the role register only keep instances alive. */
        KEEP_ALIVE
    }

    /** The cause goes to the caller and the log, so it must contain no token. */
    record Invalid(String cause) implements ProofStanding {}

    /**
     * Decides whether a token, a certificate or a sign-in is still valid. It runs for each request, on any thread, so
     * it must be quick. It must not keep a token or its claims.
     */
    @FunctionalInterface
    interface Check {
        ProofStanding at(Instant now);
    }
}
