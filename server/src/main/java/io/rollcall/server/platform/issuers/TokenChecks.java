package io.rollcall.server.platform.issuers;

import io.rollcall.client.loop.Loop;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;

/**
 * Checks JWTs on one thread, so that a flood of tokens uses at most one core. Tokens that wait for a provider's keys
 * have a separate memory limit. A provider that hangs therefore delays no token whose key is known. Thread-safe.
 */
final class TokenChecks {
    /** The longest accepted token. For comparison, an ID token with 200 groups has about 12,000 characters. */
    static final int MAX_TOKEN_CHARS = 65_536;

    private static final TokenResult BUSY = new TokenResult.Undecided("too many tokens are waiting for their check");

    private final TokenRules rules;
    private final Loop loop;
    private final WaitingTokens forThread = new WaitingTokens();
    private final WaitingTokens forKeys = new WaitingTokens();

    TokenChecks(TokenRules rules, Loop loop) {
        this.rules = rules;
        this.loop = loop;
    }

    CompletableFuture<TokenResult> check(String token, InetAddress sender) {
        if (token.length() > MAX_TOKEN_CHARS) {
            return CompletableFuture.completedFuture(
                    new TokenResult.Invalid("the token has more than " + MAX_TOKEN_CHARS + " characters"));
        }
        if (!forThread.add(token, sender)) {
            return CompletableFuture.completedFuture(BUSY);
        }
        return CompletableFuture.completedFuture(token).thenComposeAsync(text -> decide(text, sender), loop::execute);
    }

    boolean isBehind() {
        return forThread.isFilling();
    }

    private CompletableFuture<TokenResult> decide(String token, InetAddress sender) {
        forThread.remove(token, sender);
        TokenRules.Decision first = rules.decide(token);
        if (first.lacksKey().isEmpty()) {
            return CompletableFuture.completedFuture(first.result());
        }
        if (!forKeys.add(token, sender)) {
            return CompletableFuture.completedFuture(BUSY);
        }
        IssuerKeys source = first.lacksKey().get();
        SigningKeys tried = source.keys();
        return source.lookUp().thenApply(areCurrent -> {
            forKeys.remove(token, sender);
            if (!areCurrent) {
                return new TokenResult.Undecided("this node lacks the token's key, and cannot fetch the keys of issuer "
                        + source.issuer().name());
            }
            return source.keys().equals(tried)
                    ? first.result()
                    : rules.decide(token).result();
        });
    }
}
