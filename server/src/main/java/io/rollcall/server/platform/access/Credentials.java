package io.rollcall.server.platform.access;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.proof.Logouts;
import io.rollcall.server.platform.access.proof.Proof;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Recognises callers by their {@code Authorization} header, according to the current access file. Thread-safe. */
public final class Credentials {
    /** Stands in the log for a name that may be a secret. */
    static final String HIDDEN_NAME = "?";

    private volatile KnownCallers known;
    private volatile AccessFile file;
    private volatile List<byte[]> clusterSecrets = List.of();
    private volatile Map<String, String> fileDigests = Map.of();
    private final PasswordChecks passwords;
    private final LoginTokens tokens;
    private final ProofLogins proofs;

    /** @param passwordThread is busy for a tenth of a second with each chosen password */
    Credentials(AccessFile file, Loop passwordThread, LoginTokens tokens, ProofLogins proofs) {
        this.proofs = proofs;
        this.tokens = tokens;
        this.file = file;
        known = new KnownCallers(file);
        passwords = new PasswordChecks(() -> known, passwordThread);
    }

    /** Replaces the access file. From now on, removed secrets are unknown. */
    void replace(AccessFile next) {
        known = known.replacedBy(next);
        proofs.replace(next);
        file = next;
        fileDigests = SecretDigests.of(next, clusterSecrets);
    }

    /** See {@link SecretDigests}. Empty on a node without a cluster secret. */
    public Map<String, String> fileDigests() {
        return fileDigests;
    }

    public ProofLogins proofs() {
        return proofs;
    }

    /** The result on a header that was checked before; null if {@link #check} must decide. */
    public @Nullable Authentication find(byte[] buffer, int start, int end) {
        HeaderHash hash = HeaderHash.of(buffer, start, end);
        AccessFile.Entry entry = known.checked(hash);
        return entry == null ? proofs.find(hash) : new Authentication.Known(entry);
    }

    /** Checks a header. Completes at once, unless it has a user-chosen password or a JWT that is not cached yet. */
    public CompletableFuture<Authentication> check(String header, InetAddress address) {
        SentCredentials sent = SentCredentials.parse(header);
        if (sent == null) {
            return CompletableFuture.completedFuture(Authentication.Refused.UNKNOWN);
        }
        KnownCallers now = known;
        HeaderHash hash = sent.hash();
        AccessFile.Entry entry = now.checked(hash);
        if (entry == null) {
            entry = now.generated(sent);
            if (entry != null) {
                now.remember(hash, entry);
            }
        }

        if (entry != null) {
            return CompletableFuture.completedFuture(new Authentication.Known(entry));
        }
        String name = sent.name();
        if (name == null) {
            return checkToken(LoginTokens.Use.PAGE, sent.secret(), address);
        }
        return now.chosen(name).isEmpty()
                ? CompletableFuture.completedFuture(Authentication.Refused.UNKNOWN)
                : passwords.check(new WrongPasswords.Source(address, name), sent, hash);
    }

    /**
     * The unverified name in a header, for the log; empty if it has none. A caller may send its secret in place of the
     * name, so a name that the access file lacks becomes {@link #HIDDEN_NAME}, unless a generated secret is in its right
     * place.
     */
    public String claimedName(@Nullable String header) {
        return name(
                header,
                (name, secret) ->
                        !lines(name).isEmpty() || (GeneratedSecret.hasForm(secret) && !GeneratedSecret.hasForm(name)));
    }

    /** Same as {@link #claimedName} for a node without an access file, which can only hide what looks like a secret. */
    public static String plausibleName(@Nullable String header) {
        return name(header, (name, secret) -> !secret.isEmpty() && !GeneratedSecret.hasForm(name));
    }

    private static String name(@Nullable String header, BiPredicate<String, String> mayBeLogged) {
        SentCredentials sent = header == null ? null : SentCredentials.parse(header);
        if (sent == null || sent.name() == null) {
            return "";
        }
        return mayBeLogged.test(sent.name(), sent.secret()) ? sent.name() : HIDDEN_NAME;
    }

    boolean isReserved(StoredName app, Identity caller) {
        return known.isReserved(app, caller);
    }

    /** The lines that the access file has for a name now. */
    public List<AccessFile.Entry> lines(String name) {
        return known.lines(name);
    }

    /** Creates a sign-in token. To fit into a header, it contains only the claim values that currently grant a role. */
    public String signInToken(Proof proof) {
        return tokens.issueSignIn(proofs.matching(proof));
    }

    /** Creates a token that has the rights of a line until it expires. The page sends it as a Bearer token. */
    public String loginToken(LoginTokens.Use use, AccessFile.Entry entry) {
        return tokens.issue(use, entry);
    }

    /** Checks a token of this cluster or of an issuer. Completes at once, unless it is a JWT that is not cached yet. */
    public CompletableFuture<Authentication> checkToken(LoginTokens.Use use, String token, InetAddress address) {
        if (use == LoginTokens.Use.PAGE && tokens.logouts.contains(token)) {
            return CompletableFuture.completedFuture(
                    Authentication.RefusedProof.invalid("a logout has revoked this token; log in again"));
        }
        if (use == LoginTokens.Use.PAGE && token.startsWith(LoginTokens.SIGN_IN)) {
            return CompletableFuture.completedFuture(tokens.proof(token)
                    .map(proofs::checkSignIn)
                    .orElseGet(() -> Authentication.RefusedProof.invalid(
                            "the sign-in is damaged, or was not signed with this node's key; sign in again")));
        }
        AccessFile.Entry entry = tokens.owner(use, token, known);
        return entry == null
                ? proofs.checkJwt(token, address)
                : CompletableFuture.completedFuture(new Authentication.Known(entry));
    }

    /** Revokes the token in an {@code Authorization} header at this node, or explains why it cannot. */
    public Optional<String> logOut(String header) {
        String token = secret(header);
        if (!isLoginToken(token)) {
            return Optional.of("only the token of a login or a sign-in can be logged out");
        }
        return tokens.logouts.add(token) ? Optional.empty() : Optional.of("too many accounts have logged out lately");
    }

    /** Returns a test that fails once the login token in a header is revoked or has expired. Other credentials pass it. */
    public BooleanSupplier whileLoggedIn(String header) {
        String token = secret(header);
        return isLoginToken(token) ? () -> isLoginToken(token) && !tokens.logouts.contains(token) : () -> true;
    }

    private static String secret(String header) {
        SentCredentials sent = SentCredentials.parse(header);
        return sent == null ? "" : sent.secret();
    }

    private boolean isLoginToken(String token) {
        return tokens.owner(LoginTokens.Use.PAGE, token, known) != null
                || tokens.proof(token).isPresent();
    }

    public Logouts logouts() {
        return tokens.logouts;
    }

    /** Sets the keys of tokens and of {@link #fileDigests}. The first one signs tokens. Call it before the node starts. */
    public void useClusterSecrets(List<byte[]> secrets) {
        tokens.signWith(secrets);
        clusterSecrets = secrets;
        fileDigests = SecretDigests.of(file, secrets);
    }

    /** Decides on a request that has neither a password nor a token. */
    public Authentication checkCertificate(ProofLogins.@Nullable Held certificate) {
        return certificate == null ? Authentication.Refused.NOTHING_SENT : proofs.check(certificate);
    }

    /** Checks an earlier login again, against the current time, keys, CAs and access file. */
    public Authentication recheck(Login login) {
        if (login instanceof Login.ByProof proven) {
            return proofs.check(proven.held());
        }
        AccessFile.Entry current = known.current((AccessFile.Entry) login);
        return current == null ? Authentication.Refused.UNKNOWN : new Authentication.Known(current);
    }

    public boolean mayStillRead(Login login, Namespace namespace) {
        return recheck(login) instanceof Authentication.Known now
                && now.login().identity().mayRead(namespace);
    }
}
