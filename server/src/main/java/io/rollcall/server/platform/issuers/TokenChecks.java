package io.rollcall.server.platform.issuers;

import io.rollcall.client.loop.Loop;
import java.net.InetAddress;
import java.util.List;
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

    CompletableFuture<TokenResult> check(String token, List<IssuerKeys> issuers, InetAddress sender) {
        if (token.length() > MAX_TOKEN_CHARS) {
            return CompletableFuture.completedFuture(
                    new TokenResult.Invalid("the token has more than " + MAX_TOKEN_CHARS + " characters"));
        }
        if (!forThread.add(token, sender)) {
            return CompletableFuture.completedFuture(BUSY);
        }
        return CompletableFuture.completedFuture(token)
                .thenComposeAsync(text -> decide(text, issuers, sender), loop::execute);
    }

    boolean isBehind() {
        return forThread.isFilling();
    }

    private CompletableFuture<TokenResult> decide(String token, List<IssuerKeys> issuers, InetAddress sender) {
        forThread.remove(token, sender);
        TokenRules.Decision first = rules.decide(token, issuers);
        if (first.lacksKey().isEmpty()) {
            return CompletableFuture.completedFuture(first.result());
        }
        if (!forKeys.add(token, sender)) {
            return CompletableFuture.completedFuture(BUSY);
        }
        List<IssuerKeys> lacking = first.lacksKey();
        List<SigningKeys> tried = keysOf(lacking);
        List<CompletableFuture<Boolean>> areCurrent =
                lacking.stream().map(IssuerKeys::lookUp).toList();
        return CompletableFuture.allOf(areCurrent.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    forKeys.remove(token, sender);
                    TokenRules.Decision last = keysOf(lacking).equals(tried) ? first : rules.decide(token, issuers);
                    for (int i = 0; i < lacking.size(); i++) {
                        if (!areCurrent.get(i).join() && last.lacksKey().contains(lacking.get(i))) {
                            return new TokenResult.Undecided(
                                    "this node lacks the token's key, and cannot fetch the keys of issuer "
                                            + lacking.get(i).issuer().name());
                        }
                    }
                    return last.result();
                });
    }

    private static List<SigningKeys> keysOf(List<IssuerKeys> issuers) {
        return issuers.stream().map(IssuerKeys::keys).toList();
    }
}
