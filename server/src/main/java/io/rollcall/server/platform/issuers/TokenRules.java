package io.rollcall.server.platform.issuers;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.access.proof.ProofStanding;
import io.rollcall.server.platform.config.rules.Issuer;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides on a JWT with the keys that the node has now. */
record TokenRules(InstantSource wall) {
    /** The clocks of node and issuer may differ by this time. */
    static final Duration LEEWAY = Duration.ofSeconds(60);

    private static final int SHOWN_CHARS = 200;
    private static final Pattern TYPES = Pattern.compile("(?i)(application/)?((at\\+)?jwt|jose)");

    /**
     * The result for a token with the current keys.
     *
     * @param lacksKey the issuers whose newer keys could change the result
     */
    record Decision(TokenResult result, List<IssuerKeys> lacksKey) {}

    /** A token belongs to the first issuer whose URL, audience and key fit. */
    Decision decide(String text, List<IssuerKeys> issuers) {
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
            return invalid("the token has the type " + shown(header.getType()) + ", and needs JWT, at+jwt or JOSE");
        }
        List<IssuerKeys> ofUrl = issuers.stream()
                .filter(each -> each.issuer().url().equals(claims.getIssuer()))
                .toList();
        if (ofUrl.isEmpty()) {
            return invalid(
                    "the token has the issuer " + shown(claims.getIssuer()) + ", which the setting issuers lacks");
        }
        List<IssuerKeys> ofAudience = ofUrl.stream()
                .filter(each -> claims.getAudience().contains(each.issuer().audience()))
                .toList();
        // Only the sender of a valid signature learns the right audience.
        return checkSignature(token, claims, ofAudience.isEmpty() ? ofUrl : ofAudience);
    }

    private Decision checkSignature(SignedJWT token, JWTClaimsSet claims, List<IssuerKeys> candidates) {
        String id = token.getHeader().getKeyID();
        for (IssuerKeys source : candidates) {
            for (SigningKeys.Entry key : source.keys().withId(id)) {
                if (key.hasSigned(token)) {
                    return claims.getAudience().contains(source.issuer().audience())
                            ? checkClaims(source, key, claims)
                            : invalid("the token has the audience " + shown(claims.getAudience()) + ", and needs "
                                    + anyOf(candidates, Issuer::audience));
                }
            }
        }
        List<IssuerKeys> lacking = candidates.stream()
                .filter(each -> each.keys().withId(id).isEmpty())
                .toList();
        String issuer = "issuer " + anyOf(candidates, Issuer::name);
        String reason = lacking.equals(candidates)
                ? "the token has the key id " + shown(id) + ", which " + issuer + " lacks"
                : "the token's signature is not from " + issuer;
        return new Decision(new TokenResult.Invalid(reason), id == null ? candidates : lacking);
    }

    private static String anyOf(List<IssuerKeys> issuers, Function<Issuer, String> part) {
        return issuers.stream().map(IssuerKeys::issuer).map(part).distinct().collect(Collectors.joining(" or "));
    }

    private Decision checkClaims(IssuerKeys source, SigningKeys.Entry key, JWTClaimsSet claims) {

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
        return new Decision(new TokenResult.Valid(source, key.thumbprint(), claims.toJSONObject(), end), List.of());
    }

    private static Decision invalid(String reason) {
        return new Decision(new TokenResult.Invalid(reason), List.of());
    }

    private static String shown(@Nullable Object value) {
        return value == null ? "(none)" : Excerpt.of(value.toString(), SHOWN_CHARS);
    }
}
