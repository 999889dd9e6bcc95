package io.rollcall.server.platform.issuers;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.access.proof.ProofStanding;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides on a JWT with the keys that the node has now. */
final class TokenRules {
    /** The clocks of node and issuer may differ by this time. */
    static final Duration LEEWAY = Duration.ofSeconds(60);

    private static final int SHOWN_CHARS = 200;
    private static final Pattern TYPES = Pattern.compile("(?i)(application/)?(at\\+)?jwt");

    private final Map<String, IssuerKeys> byUrl;
    private final InstantSource wall;

    /**
     * The result for a token with the current keys.
     *
     * @param lacksKey the issuer whose newer keys could change the result
     */
    record Decision(TokenResult result, Optional<IssuerKeys> lacksKey) {}

    TokenRules(List<IssuerKeys> issuers, InstantSource wall) {
        byUrl = issuers.stream()
                .collect(Collectors.toUnmodifiableMap(each -> each.issuer().url(), each -> each));
        this.wall = wall;
    }

    Decision decide(String text) {
        SignedJWT token;
        JWTClaimsSet claims;
        try {
            token = SignedJWT.parse(text);
            claims = token.getJWTClaimsSet();
        } catch (ParseException | RuntimeException malformed) {
            // Do not pass on the parser's message, because it may quote the token.
            return invalid("the token is not a well-formed, signed JWT");
        }
        JWSHeader header = token.getHeader();
        if (!JWSAlgorithm.Family.RSA.contains(header.getAlgorithm())
                && !JWSAlgorithm.Family.EC.contains(header.getAlgorithm())) {
            return invalid(
                    "the token has the algorithm " + shown(header.getAlgorithm()) + ", and needs one of RSA or EC");
        }
        if (header.getType() != null
                && !TYPES.matcher(header.getType().getType()).matches()) {
            return invalid("the token has the type " + shown(header.getType()) + ", and needs JWT or at+jwt");
        }
        IssuerKeys source = claims.getIssuer() == null ? null : byUrl.get(claims.getIssuer());
        if (source == null) {
            return invalid(
                    "the token has the issuer " + shown(claims.getIssuer()) + ", which the setting issuers lacks");
        }
        List<SigningKeys.Entry> keys = source.keys().withId(header.getKeyID());
        for (SigningKeys.Entry key : keys) {
            if (key.hasSigned(token)) {
                return checkClaims(source, key, claims);
            }
        }
        String issuer = "issuer " + source.issuer().name();
        String reason = keys.isEmpty()
                ? "the token has the key id " + shown(header.getKeyID()) + ", which " + issuer + " lacks"
                : "the token's signature is not from " + issuer;
        boolean mayBeNewKey = keys.isEmpty() || header.getKeyID() == null;
        return new Decision(new TokenResult.Invalid(reason), mayBeNewKey ? Optional.of(source) : Optional.empty());
    }

    private Decision checkClaims(IssuerKeys source, SigningKeys.Entry key, JWTClaimsSet claims) {
        String audience = source.issuer().audience();
        if (!claims.getAudience().contains(audience)) {
            return invalid("the token has the audience " + shown(claims.getAudience()) + ", and needs " + audience);
        }
        if (claims.getSubject() == null || claims.getSubject().isEmpty()) {
            return invalid("the token lacks the claim sub");
        }
        if (claims.getExpirationTime() == null) {
            return invalid("the token lacks the claim exp");
        }
        Instant now = wall.instant();
        Instant start = claims.getNotBeforeTime() == null
                ? now
                : claims.getNotBeforeTime().toInstant();
        if (start.isAfter(now.plus(LEEWAY))) {
            return invalid("the token is not valid before " + start + "; compare the clocks of node and issuer");
        }
        Instant end = claims.getExpirationTime().toInstant().plus(LEEWAY);
        if (new TokenLife(source, key.thumbprint(), end).at(now) instanceof ProofStanding.Invalid ended) {
            return invalid(ended.cause());
        }
        return new Decision(
                new TokenResult.Valid(source, key.thumbprint(), claims.toJSONObject(), end), Optional.empty());
    }

    private static Decision invalid(String reason) {
        return new Decision(new TokenResult.Invalid(reason), Optional.empty());
    }

    private static String shown(@Nullable Object value) {
        return value == null ? "(none)" : Excerpt.of(value.toString(), SHOWN_CHARS);
    }
}
