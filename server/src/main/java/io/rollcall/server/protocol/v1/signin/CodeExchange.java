package io.rollcall.server.protocol.v1.signin;

import io.rollcall.server.api.SignInDocuments;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.issuers.IssuerKeys;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.issuers.TokenResult;
import java.net.InetAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Exchanges an OpenID provider's authorization code for the verified identity of a person. Failures are
 * {@link ProblemException}s. Thread-safe.
 */
final class CodeExchange {
    /** Limits concurrent sign-ins, because each one calls the provider and needs no login. */
    private static final int MOST_RUNNING = 4;

    private final Semaphore running = new Semaphore(MOST_RUNNING);
    private final Issuers issuers;
    private final Issuer issuer;
    private final ProviderCalls provider;
    private final InstantSource wall;

    CodeExchange(Issuers issuers, IssuerKeys source, InstantSource wall) {
        this.issuers = issuers;
        this.issuer = source.issuer();
        this.provider = new ProviderCalls(source);
        this.wall = wall;
    }

    String authorizationUrl() {
        return provider.authorizationUrl();
    }

    CompletableFuture<Proof> redeem(SignInDocuments.Code code, InetAddress sender) {
        if (!running.tryAcquire()) {
            return CompletableFuture.failedFuture(new ProblemException(
                    Problem.overloaded("too many sign-ins are waiting for issuer " + issuer.name())));
        }
        return provider.redeem(code)
                .thenCompose(tokens -> issuers.checkPreferring(provider.source(), tokens.id(), sender)
                        .thenApply(result -> claims(result, code))
                        .thenCompose(
                                claims -> provider.userinfo(tokens).thenApply(userinfo -> proof(claims, userinfo))))
                .whenComplete((proof, failure) -> running.release());
    }

    private Map<String, Object> claims(TokenResult result, SignInDocuments.Code code) {
        if (result instanceof TokenResult.Undecided undecided) {
            throw new ProblemException(Problem.notReady(undecided.reason()));
        }
        if (!(result instanceof TokenResult.Valid token)) {
            throw invalid(((TokenResult.Invalid) result).reason());
        }
        if (!token.source().issuer().equals(issuer)) {
            throw invalid("it is from issuer " + token.source().issuer().name());
        }
        if (!wall.instant().isBefore(token.end())) {
            throw invalid("it has expired, and a sign-in gets no grace");
        }
        if (!Pkce.challenge(code.verifier()).equals(token.claims().get("nonce"))) {
            throw invalid("its nonce is not that of this sign-in");
        }
        return token.claims();
    }

    private static ProblemException invalid(String why) {
        return new ProblemException(ProblemCode.UNKNOWN_CREDENTIALS, "the provider's ID token is not valid: " + why);
    }

    private Proof proof(Map<String, Object> ofToken, Map<String, Object> userinfo) {
        Map<String, Object> claims = new HashMap<>(ofToken);
        if (Objects.equals(ofToken.get("sub"), userinfo.get("sub"))) {
            if (ofToken.get("email") == null && userinfo.get("email_verified") != null) {
                // The claims email and email_verified must come from the same document.
                claims.remove("email_verified");
            }
            userinfo.forEach(claims::putIfAbsent);
        }
        Instant end = wall.instant().plus(issuer.signIn().orElseThrow().life()).truncatedTo(ChronoUnit.SECONDS);
        return Proof.ofJson(issuer.name(), issuer.nameClaim(), claims, end);
    }
}
