package io.rollcall.server.platform.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.Standing;
import io.rollcall.server.platform.access.proof.TokenVerifier;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns proofs into logins by the current access file. It remembers verified tokens within the heap budget, so that a
 * heartbeat needs no check of a signature. Thread-safe.
 */
public final class ProofLogins {
    /** gRPC messages and forms can carry longer texts than HTTP headers. */
    private static final int LONGEST_TOKEN = 16_384;

    private static final Duration FORGET_UNUSED = Duration.ofMinutes(5);

    /** The room for tokens while other shares use the whole budget. */
    private static final long MIN_BYTES = 1 << 20;

    private final @Nullable TokenVerifier verifier;
    private final InstantSource wall;
    private final HeapBudget budget;
    private final Cache<HeaderHash, Held> tokens;
    private volatile long tokenBytes;
    private volatile ProofRules rules;

    /** A proof that the node keeps for later requests, with its last verdict. Thread-safe. */
    public static final class Held {
        /** The objects around a proof, including its entry in the cache. */
        private static final int BASE_BYTES = 480;

        private static final int GRANT_BYTES = 80;
        private static final int TEXT_BYTES = 48;

        private final Proof proof;
        private final Standing.Check check;
        private volatile @Nullable Decision last;

        public Held(Proof proof, Standing.Check check) {
            this.proof = proof;
            this.check = check;
        }

        public Proof proof() {
            return proof;
        }

        /** The approximate heap of the proof and its last verdict. */
        public int heapBytes() {
            Decision decision = last;
            return decision == null ? heapBytesWith(null) : decision.heapBytes;
        }

        private int heapBytesWith(@Nullable Verdict verdict) {
            int bytes = BASE_BYTES + proof.heapBytes();
            if (verdict instanceof Verdict.Known known) {
                for (RoleGrant grant : known.login().identity().grants()) {
                    bytes += GRANT_BYTES
                            + grant.roleText().length()
                            + TEXT_BYTES
                                    * (grant.patterns().size()
                                            + grant.namespaces().size());
                }
            }
            return verdict instanceof Verdict.RefusedProof refused
                    ? bytes + 2 * refused.cause().length()
                    : bytes;
        }
    }

    private record Decision(ProofRules rules, Standing.Valid standing, Verdict verdict, int heapBytes) {}

    /** @param verifier null on a node without issuers */
    ProofLogins(
            AccessFile file,
            @Nullable TokenVerifier verifier,
            InstantSource wall,
            LongSupplier nanos,
            HeapBudget budget) {
        this.verifier = verifier;
        this.wall = wall;
        this.budget = budget;
        rules = new ProofRules(file);
        tokens = Caffeine.newBuilder()
                .maximumWeight(MIN_BYTES)
                .weigher((HeaderHash hash, Held held) -> held.heapBytes())
                .expireAfterAccess(FORGET_UNUSED)
                .ticker(nanos::getAsLong)
                .executor(Runnable::run)
                .build();
        budget.report(Share.TOKENS, () -> tokenBytes);
    }

    /** A remembered token has only the claims that lines tested, so a line with another claim needs a new check. */
    synchronized void replace(AccessFile file) {
        ProofRules before = rules;
        rules = new ProofRules(file);
        for (String source : verifier == null ? Set.<String>of() : verifier.sources()) {
            if (!before.claims(source).containsAll(rules.claims(source))) {
                tokens.asMap().values().removeIf(held -> held.proof.source().equals(source));
            }
        }
    }

    /** Decides what a proof may do now. */
    public Verdict check(Held held) {
        Standing standing = held.check.at(wall.instant());
        if (!(standing instanceof Standing.Valid valid)) {
            return Verdict.RefusedProof.invalid(((Standing.Invalid) standing).cause());
        }
        ProofRules now = rules;
        Decision last = held.last;
        if (last == null || last.rules != now || last.standing != valid) {
            Verdict verdict = now.identity(held.proof, valid)
                    .<Verdict>map(identity -> new Verdict.Known(new Login.ByProof(identity, held)))
                    .orElseGet(() -> now.refusal(held.proof, valid));
            last = new Decision(now, valid, verdict, held.heapBytesWith(verdict));
            held.last = last;
        }
        return last.verdict;
    }

    /** Decides on the proof of a sign-in, which counts until its end whatever happens to the issuer's keys. */
    public Verdict checkSignIn(Proof proof) {
        return check(new Held(
                proof,
                now -> now.isBefore(proof.end())
                        ? Standing.Valid.FULLY
                        : new Standing.Invalid("the sign-in expired at " + proof.end() + "; sign in again")));
    }

    /** Returns a proof with only the values that match a line now. */
    public Proof matching(Proof proof) {
        return rules.matching(proof);
    }

    /** The verdict on a remembered token; null if it must be verified. */
    @Nullable
    Verdict find(HeaderHash hash) {
        Held held = tokens.getIfPresent(hash);
        Verdict verdict = held == null ? null : check(held);
        return verdict == null || verdict.isInvalidProof() ? null : verdict;
    }

    /** Checks a text that may be a JWT. The result is there at once if the token is remembered. */
    CompletableFuture<Verdict> checkJwt(String token, InetAddress sender) {
        // The Base64 of a JSON object begins with an e. No generated secret has a dot.
        if (verifier == null || !token.startsWith("e") || !token.contains(".")) {
            return CompletableFuture.completedFuture(Verdict.Refused.UNKNOWN);
        }
        if (token.length() > LONGEST_TOKEN) {
            return CompletableFuture.completedFuture(
                    Verdict.RefusedProof.invalid("the token has more than " + LONGEST_TOKEN + " characters"));
        }
        HeaderHash hash = new SentCredentials(null, token).hash();
        Verdict known = find(hash);
        return known != null
                ? CompletableFuture.completedFuture(known)
                : verifier.verify(token, sender).thenApply(result -> verdict(hash, result));
    }

    private Verdict verdict(HeaderHash hash, TokenVerifier.Result result) {
        if (result instanceof TokenVerifier.Verified verified) {
            return remember(hash, verified);
        }
        return result instanceof TokenVerifier.Unavailable unavailable
                ? new Verdict.RefusedProof(Verdict.RefusedProof.Kind.UNAVAILABLE, "", unavailable.cause())
                : Verdict.RefusedProof.invalid(((TokenVerifier.Invalid) result).cause());
    }

    private synchronized Verdict remember(HeaderHash hash, TokenVerifier.Verified verified) {
        List<String> tested = rules.claims(verified.proof().source());
        Proof proof =
                verified.proof().only((claim, value) -> tested.contains(claim) || claim.equals(Proof.GROUPS_LEFT_OUT));
        Held held = new Held(proof, verified.check());
        Verdict verdict = check(held);
        if (!verdict.isInvalidProof()) {
            Policy.Eviction<HeaderHash, Held> size = tokens.policy().eviction().orElseThrow();
            size.setMaximum(Math.max(MIN_BYTES, budget.capacity(Share.TOKENS)));
            tokens.put(hash, held);
            tokenBytes = size.weightedSize().orElseThrow();
        }
        return verdict;
    }
}
