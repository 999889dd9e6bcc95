package io.rollcall.server.platform.issuers;

import io.rollcall.server.platform.access.proof.Standing;
import java.time.Instant;

/**
 * Decides at each use whether a verified token still counts.
 *
 * @param thumbprint identifies the key that has signed the token
 * @param end includes the leeway
 */
record TokenLife(IssuerKeys source, String thumbprint, Instant end) implements Standing.Check {
    @Override
    public Standing at(Instant now) {
        if (!source.keys().contains(thumbprint)) {
            return new Standing.Invalid("issuer " + source.issuer().name() + " has withdrawn the token's key");
        }
        if (now.isBefore(end)) {
            return Standing.Valid.FULLY;
        }
        return now.isBefore(end.plus(source.issuer().grace())) && source.mayHaveBeenDown()
                ? Standing.Valid.IN_GRACE
                : new Standing.Invalid("the token expired at " + end.minus(TokenRules.LEEWAY));
    }
}
