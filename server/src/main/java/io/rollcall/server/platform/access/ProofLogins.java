package io.rollcall.server.platform.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.ProofStanding;
import io.rollcall.server.platform.access.proof.TokenVerifier;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Turns tokens, certificates and sign-ins into logins, with the rights that the current access file gives them. It
 * remembers verified tokens within the heap budget, so that a heartbeat needs no check of a signature. Thread-safe.
 */
public final class ProofLogins {
    /** The longest accepted token. The limit on HTTP headers does not cover tokens in gRPC messages and forms. */
    private static final int LONGEST_TOKEN = 16_384;

    private static final Duration FORGET_UNUSED = Duration.ofMinutes(5);
    private static final Duration TRIM_INTERVAL = Duration.ofSeconds(10);

    /** The token cache may use this percentage of the heap even if the heap budget is exhausted. */
    private static final int MIN_HEAP_PERCENT = 2;

    private final @Nullable TokenVerifier verifier;
    private final InstantSource wall;
    private final Loop loop;
    private final HeapBudget budget;
    private final Cache<HeaderHash, Held> tokens;
    private volatile long tokenBytes;
    private volatile ProofRules rules;

    /** Guarded by this. The timer runs only while tokens are remembered. */
    private boolean hasTimer;

    /** A proof that the node keeps for later requests, with its last result. Thread-safe. */
    public static final class Held {
        /** The heap overhead of a proof, including its cache entry. */
        private static final int BASE_BYTES = 480;

        private static final int GRANT_BYTES = 80;
        private static final int TEXT_BYTES = 48;

        private final Proof proof;
        private final ProofStanding.Check check;
        private volatile @Nullable Decision last;

        public Held(Proof proof, ProofStanding.Check check) {
            this.proof = proof;
            this.check = check;
        }

        /** The approximate heap of the proof and its last result. */
        public int heapBytes() {
            Decision decision = last;
            return decision == null ? heapBytesWith(null) : decision.heapBytes;
        }

        private int heapBytesWith(@Nullable Authentication authentication) {
            int bytes = BASE_BYTES + proof.heapBytes();
            if (authentication instanceof Authentication.Known known) {
                for (RoleGrant grant : known.login().identity().forKeepAlive().grants()) {
                    bytes += GRANT_BYTES
                            + grant.roleText().length()
                            + TEXT_BYTES
                                    * (grant.patterns().size()
                                            + grant.namespaces().size());
                }
            }
            return authentication instanceof Authentication.RefusedProof refused
                    ? bytes + 2 * refused.cause().length()
                    : bytes;
        }
    }

    private record Decision(
            ProofRules rules, ProofStanding.Valid standing, Authentication authentication, int heapBytes) {}

    /** @param verifier null on a node without issuers */
    ProofLogins(AccessFile file, @Nullable TokenVerifier verifier, InstantSource wall, Loop loop, HeapBudget budget) {
        this.verifier = verifier;
        this.wall = wall;
        this.loop = loop;
        this.budget = budget;
        rules = new ProofRules(file);
        tokens = Caffeine.newBuilder()
                .maximumWeight(maxBytes(budget))
                .weigher((HeaderHash hash, Held held) -> held.heapBytes())
                .expireAfterAccess(FORGET_UNUSED)
                .ticker(loop::nanos)
                .executor(Runnable::run)
                .build();
        budget.report(Share.TOKENS, () -> tokenBytes);
    }

    /**
     * Applies a new access file. Cached tokens keep only the claims that the old file tested, so an issuer's tokens are
     * dropped if the new file tests another claim.
     */
    synchronized void replace(AccessFile file) {
        ProofRules before = rules;
        rules = new ProofRules(file);
        for (String source : verifier == null ? Set.<String>of() : verifier.sources()) {
            if (!before.claims(source).containsAll(rules.claims(source))) {
                tokens.asMap().values().removeIf(held -> held.proof.source().equals(source));
            }
        }
    }

    /** Checks that a token, certificate or sign-in is still valid, and finds the rights that its owner has now. */
    public Authentication check(Held held) {
        ProofStanding standing = held.check.at(wall.instant());
        if (!(standing instanceof ProofStanding.Valid valid)) {
            return Authentication.RefusedProof.invalid(((ProofStanding.Invalid) standing).cause());
        }
        ProofRules now = rules;
        Decision last = held.last;
        if (last == null || last.rules != now || last.standing != valid) {
            Authentication authentication = now.identity(held.proof, valid)
                    .<Authentication>map(identity -> new Authentication.Known(new Login.ByProof(identity, held)))
                    .orElseGet(() -> now.refusal(held.proof, valid));
            last = new Decision(now, valid, authentication, held.heapBytesWith(authentication));
            held.last = last;
        }
        return last.authentication;
    }

    /** Checks the proof of a sign-in. It stays valid until it expires, even if the issuer's keys change. */
    public Authentication checkSignIn(Proof proof) {
        // The access file may still have the lines of a removed issuer.
        if (verifier == null || !verifier.sources().contains(proof.source())) {
            return Authentication.RefusedProof.invalid(
                    "the sign-in is from issuer " + proof.source() + ", which the setting issuers lacks");
        }
        return check(new Held(
                proof,
                now -> now.isBefore(proof.end())
                        ? ProofStanding.Valid.FULLY
                        : new ProofStanding.Invalid("the sign-in expired at " + proof.end() + "; sign in again")));
    }

    /** Whether a proof is still valid, but expires within this time. */
    public boolean endsWithin(Held held, Duration time) {
        Instant now = wall.instant();
        return held.proof.end().isAfter(now) && held.proof.end().isBefore(now.plus(time));
    }

    /** Returns a copy of the proof with only those claim values that match a line of the current access file. */
    public Proof matching(Proof proof) {
        return rules.matching(proof);
    }

    /** The result on a remembered token; null if it must be verified. */
    @Nullable
    Authentication find(HeaderHash hash) {
        Held held = tokens.getIfPresent(hash);
        Authentication authentication = held == null ? null : check(held);
        return authentication == null || authentication.isInvalidProof() ? null : authentication;
    }

    /** Checks a text that may be a JWT. Completes at once if the token is cached. */
    CompletableFuture<Authentication> checkJwt(String token, InetAddress sender) {
        // A JWT begins with "e", the Base64 of an opening brace. It also has dots, which generated secrets lack.
        if (verifier == null || !token.startsWith("e") || !token.contains(".")) {
            return CompletableFuture.completedFuture(Authentication.Refused.UNKNOWN);
        }
        if (token.length() > LONGEST_TOKEN) {
            return CompletableFuture.completedFuture(
                    Authentication.RefusedProof.invalid("the token has more than " + LONGEST_TOKEN + " characters"));
        }
        HeaderHash hash = new SentCredentials(null, token).hash();
        Authentication known = find(hash);
        return known != null
                ? CompletableFuture.completedFuture(known)
                : verifier.verify(token, sender).thenApply(result -> authentication(hash, result));
    }

    private Authentication authentication(HeaderHash hash, TokenVerifier.Result result) {
        if (result instanceof TokenVerifier.Verified verified) {
            return remember(hash, verified);
        }
        return result instanceof TokenVerifier.Unavailable unavailable
                ? new Authentication.RefusedProof(Authentication.RefusedProof.Kind.UNAVAILABLE, "", unavailable.cause())
                : Authentication.RefusedProof.invalid(((TokenVerifier.Invalid) result).cause());
    }

    private synchronized Authentication remember(HeaderHash hash, TokenVerifier.Verified verified) {
        List<String> tested = rules.claims(verified.proof().source());
        Proof proof =
                verified.proof().only((claim, value) -> tested.contains(claim) || claim.equals(Proof.GROUPS_LEFT_OUT));
        Held held = new Held(proof, verified.check());
        Authentication authentication = check(held);
        if (!authentication.isInvalidProof()) {
            tokens.put(hash, held);
            trim();
        }
        return authentication;
    }

    /** Drops unused tokens, and shrinks the cache if other shares of the heap budget need the space. */
    private synchronized void trim() {
        Policy.Eviction<HeaderHash, Held> size = tokens.policy().eviction().orElseThrow();
        size.setMaximum(maxBytes(budget));
        tokens.cleanUp();
        tokenBytes = size.weightedSize().orElseThrow();
        if (tokenBytes > 0 && !hasTimer) {
            hasTimer = true;
            loop.execute(() -> loop.after(TRIM_INTERVAL, this::trimByTimer));
        }
    }

    private synchronized void trimByTimer() {
        hasTimer = false;
        trim();
    }

    private static long maxBytes(HeapBudget budget) {
        return Math.max(budget.heapBytes() / 100 * MIN_HEAP_PERCENT, budget.capacity(Share.TOKENS));
    }
}
