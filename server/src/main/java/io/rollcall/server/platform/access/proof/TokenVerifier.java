package io.rollcall.server.platform.access.proof;

import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Checks the JWTs of a node's issuers. Thread-safe. */
public interface TokenVerifier {
    /**
     * The result of a check. The cause of a failure is sent to the caller and logged, so it must not contain the token.
     */
    sealed interface Result {}

    /** A token with a valid signature. Each use, even the first, must run {@code check} for expiry and removed keys. */
    record Verified(Proof proof, ProofStanding.Check check) implements Result {}

    record Invalid(String cause) implements Result {}

    /** The token cannot be checked now: its issuer is down, or too many tokens are waiting. */
    record Unavailable(String cause) implements Result {}

    /** The names of the issuers. */
    Set<String> sources();

    /**
     * Checks a token without blocking. The future never completes exceptionally. The caller remembers verified tokens.
     */
    CompletableFuture<Result> verify(String token, InetAddress sender);
}
