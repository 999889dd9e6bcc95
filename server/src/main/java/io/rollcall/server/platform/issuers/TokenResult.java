package io.rollcall.server.platform.issuers;

import java.time.Instant;
import java.util.Map;

/** The result of checking a JWT. A reason is a clause for the sender, and never contains the token. */
public sealed interface TokenResult {
    /**
     * The issuer has signed the token for this audience. The token may have expired and be within its grace period.
     *
     * @param thumbprint identifies the key that has signed it
     * @param end the token's expiry plus the allowed clock skew, without the grace period
     */
    record Valid(IssuerKeys source, String thumbprint, Map<String, Object> claims, Instant end)
            implements TokenResult {}

    /** The sender needs another token. */
    record Invalid(String reason) implements TokenResult {}

    /** The node cannot check the token now. The sender should try again, or ask another node. */
    record Undecided(String reason) implements TokenResult {}
}
