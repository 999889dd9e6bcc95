package io.rollcall.server.platform.issuers;

import io.rollcall.server.platform.access.proof.ProofStanding;
import java.time.Instant;

/**
 * Decides at each use whether a verified token is still valid.
 *
 * @param thumbprint identifies the key that has signed the token
 * @param end the token's expiry plus {@link TokenRules#LEEWAY}
 */
record TokenLife(IssuerKeys source, String thumbprint, Instant end) implements ProofStanding.Check {
    @Override
    public ProofStanding at(Instant now) {
        if (!source.keys().contains(thumbprint)) {
            return new ProofStanding.Invalid("issuer " + source.issuer().name() + " has withdrawn the token's key");
        }
        if (now.isBefore(end)) {
            return ProofStanding.Valid.FULLY;
        }
        if (!now.isBefore(end.plus(source.issuer().grace()))) {
            return new ProofStanding.Invalid("the token expired at " + end.minus(TokenRules.LEEWAY));
        }
        return source.mayHaveBeenDown() ? ProofStanding.Valid.IN_GRACE : ProofStanding.Valid.KEEP_ALIVE;
    }
}
