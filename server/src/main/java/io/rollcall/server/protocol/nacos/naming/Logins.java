package io.rollcall.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Authentication;
import io.rollcall.server.platform.access.Login;
import io.rollcall.server.platform.access.LoginTokens;
import io.rollcall.server.platform.access.ProofLogins;
import io.rollcall.server.platform.access.UnsecuredCallers;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.CredentialsFile;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.registry.Caller;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Finds out who a Nacos client is, by the access file and the rules for TLS. The registry checks its rights. Thread-safe. */
public final class Logins {
    static final String PROTOCOL = "Nacos";

    private static final Duration LOGIN_INTERVAL = Duration.ofMinutes(1);

    /** For a node whose tokens end at each restart. A Java client then logs in at each tick of its 5 s timer. */
    private static final Duration SHORT_LOGIN_INTERVAL = Duration.ofSeconds(4);

    /** The token of a client with a user name that needs none. */
    private static final String ANONYMOUS = "anonymous";

    private final @Nullable AccessControl access;
    private final boolean hasTls;
    private final boolean requiresTls;
    private final boolean hasClusterSecret;
    private final boolean wantsCertificates;

    /** What the connection of a request proves. */
    public record Origin(InetAddress address, boolean isTls, ProofLogins.@Nullable Held certificate) {}

    /** A client that may send requests. An anonymous one has no login. */
    public record Admitted(Caller caller, @Nullable Login login) {}

    /** A node without an access file has no {@code access}, and admits all clients. */
    public Logins(Config config, @Nullable AccessControl access) {
        this.access = access;
        hasTls = config.get(Keys.TLS_KEY_FILE).isPresent();
        requiresTls = hasTls && config.get(Keys.TLS_REQUIRED);
        wantsCertificates = config.get(Keys.TLS_CLIENT_TRUSTED_FILE).isPresent();
        hasClusterSecret = config.get(Keys.CLUSTER_SECRET_FILE).isPresent();
    }

    /**
     * The time after which a client must log in again. A refusal makes none log in sooner, so a token that ends early
     * locks its client out for up to this time. That happens when a restart replaces the signing key, or when an
     * anonymous client begins to need a login.
     */
    public Duration loginInterval(ClientKind client, String token) {
        if (client.has(ClientKind.Trait.LOGS_IN_ON_DEMAND) && hasClusterSecret && !token.equals(ANONYMOUS)) {
            // Each login can block this client. The margin allows for differences between the clocks of the nodes.
            return LoginTokens.Use.NACOS.life().minus(LOGIN_INTERVAL);
        }
        return access == null || hasClusterSecret || hasTls ? LOGIN_INTERVAL : SHORT_LOGIN_INTERVAL;
    }

    public boolean admitsAnonymous() {
        return access == null || access.admitsAnonymous();
    }

    /** Returns a token. */
    public CompletableFuture<String> issue(Origin origin, String name, String password) {
        return byPassword(origin, name, password)
                .thenApply(client -> access == null || !(client.login() instanceof AccessFile.Entry line)
                        ? ANONYMOUS
                        : access.credentials().loginToken(LoginTokens.Use.NACOS, line));
    }

    /**
     * Checks a token, or the certificate if the token is empty. Completes at once, unless a JWT is checked for the
     * first time.
     */
    public CompletableFuture<Admitted> byToken(Origin origin, String token) {
        if (access == null || (requiresTls && !origin.isTls())) {
            return completedFuture(decide(origin, "", Authentication.Refused.NOTHING_SENT));
        }
        if (token.isEmpty()) {
            return completedFuture(decide(origin, "", access.credentials().checkCertificate(origin.certificate())));
        }
        return access.credentials()
                .checkToken(LoginTokens.Use.NACOS, token, origin.address())
                .thenApply(authentication -> decide(origin, "", authentication));
    }

    /** Completes at once, unless a chosen password is checked for the first time. */
    public CompletableFuture<Admitted> byPassword(Origin origin, String name, String password) {
        return byHeader(origin, CredentialsFile.basic(name + ":" + password));
    }

    /** Same as {@link #byPassword}, for the value of an Authorization header. */
    public CompletableFuture<Admitted> byHeader(Origin origin, String header) {
        if (access == null || (requiresTls && !origin.isTls())) {
            return completedFuture(decide(origin, "", Authentication.Refused.NOTHING_SENT));
        }
        String claimed = access.credentials().claimedName(header);
        return access.credentials()
                .check(header, origin.address())
                .thenApply(authentication -> decide(origin, claimed, authentication));
    }

    private Admitted decide(Origin origin, String claimedName, Authentication authentication) {
        if (requiresTls && !origin.isTls()) {
            throw refuse(
                    origin,
                    claimedName,
                    Code.FORBIDDEN,
                    "this port speaks TLS: turn it on in the client (docs/nacos.md), and replace a password that was sent without it");
        }
        if (authentication instanceof Authentication.Refused why && !admitsAnonymous()) {
            throw refuse(
                    origin,
                    claimedName,
                    why == Authentication.Refused.BUSY ? Code.UNAVAILABLE : Code.FORBIDDEN,
                    explain(why));
        }
        if (authentication instanceof Authentication.RefusedProof proof && !admitsAnonymous()) {
            boolean mayRetry = proof.kind() == Authentication.RefusedProof.Kind.UNAVAILABLE;
            throw refuse(origin, proof.name(), mayRetry ? Code.UNAVAILABLE : Code.FORBIDDEN, proof.cause());
        }
        Login login = access == null ? null : access.loginOf(authentication);
        boolean isPlain = hasTls && !origin.isTls();
        if (access != null && (login == null || isPlain)) {
            String name = login == null ? "" : login.identity().name();
            access.unsecured().saw(new UnsecuredCallers.Client(origin.address(), name, "", PROTOCOL, isPlain));
        }
        return new Admitted(Caller.client(PROTOCOL, login == null ? null : login.identity(), origin.address()), login);
    }

    private static String explain(Authentication.Refused why) {
        return switch (why) {
            case NOTHING_SENT ->
                "this registry needs credentials: set username and password in the client;"
                        + " Java's nacos-client sends them only from version 1.2 on";
            case UNKNOWN -> "the name and password are not known here, or the token has expired";
            case TOO_MANY_WRONG ->
                "too many wrong passwords for this name came from your address; try again in a minute";
            case BUSY -> "too many passwords are waiting for their check; try again";
        };
    }

    private NacosException refuse(Origin origin, String claimedName, Code code, String why) {
        if (access != null) {
            access.audit()
                    .refused(
                            new AuditLog.Sender(origin.address(), claimedName),
                            PROTOCOL + " request",
                            code.httpStatus,
                            why);
        }
        return new NacosException(code, why);
    }

    /** Whether requests without a token are refused until the client connects with another certificate. */
    public boolean needsNewCertificate(Origin origin) {
        if (access == null || !wantsCertificates || !origin.isTls() || admitsAnonymous()) {
            return false;
        }
        // A missing certificate counts too: a client withholds its certificate if this node did not name its CA in the
        // handshake.
        return origin.certificate() == null
                || access.credentials().checkCertificate(origin.certificate()).isInvalidProof();
    }

    public boolean endsWithin(ProofLogins.Held proof, Duration time) {
        return access != null && access.credentials().proofs().endsWithin(proof, time);
    }

    UsedLogins.State state(Login login) {
        Authentication authentication =
                Objects.requireNonNull(access).credentials().recheck(login);
        if (authentication instanceof Authentication.Known now
                && now.login().identity().covers(login.identity())) {
            return UsedLogins.State.CURRENT;
        }
        boolean hasExpired = authentication instanceof Authentication.Known now
                && now.login().identity().hasExpired();
        return hasExpired || authentication.isInvalidProof() ? UsedLogins.State.PROOF_ENDED : UsedLogins.State.REVOKED;
    }
}
