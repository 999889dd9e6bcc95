package io.rollcall.server.platform.http.guard;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Authentication;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.ReplicationHeaders;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.route.Scope;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;
import org.jspecify.annotations.Nullable;

/** Decides what callers may send, and explains refusals. Pure functions. */
final class AccessRules {
    private static final int LOCKED_SECONDS = 60;

    private AccessRules() {}

    /** Explains why a known caller may not send a request; null if it may. */
    static @Nullable Problem refusal(Identity sender, Route route, HttpRequestPacket request) {
        if (sender.hasExpired() && !route.keepsAlive()) {
            return new Problem(ProblemCode.UNKNOWN_CREDENTIALS, Identity.EXPIRED);
        }
        Identity caller = sender.forKeepAlive();
        Role needed = route.isReplicated() && ReplicationHeaders.mark(request) ? Role.EUREKA : route.role();
        Namespace namespace = route.scope() == Scope.PUBLIC ? Namespace.PUBLIC : ContextPath.namespace(request);
        String app = needed == Role.REGISTER ? route.application(request) : null;
        String why;
        if (app != null && !app.isBlank()) {
            why = caller.refusalToChange(StoredName.of(namespace, app));
        } else {
            why = route.scope() == Scope.ANY && caller.hasSomewhere(needed) ? null : caller.refusal(needed, namespace);
        }
        return why == null ? null : new Problem(ProblemCode.NOT_ALLOWED, why);
    }

    /** Names no URL for plain HTTP: the caller may have used https, with a proxy that ends TLS. */
    private static String howToLogIn(Route route, HttpRequestPacket request) {
        if (!route.tokenHeader().isEmpty()) {
            return "send a generated password in the header " + route.tokenHeader() + " or as the parameter token";
        }
        return request.isSecure()
                ? "use https://NAME:PASSWORD@" + request.getHeader(Header.Host) + ContextPath.root(request) + "eureka/"
                : "put NAME:PASSWORD@ before the host in its URL";
    }

    /** Explains why the credentials of a request were not accepted. */
    static Problem refusal(Authentication why, Route route, HttpRequestPacket request) {
        if (why instanceof Authentication.RefusedProof proof) {
            return switch (proof.kind()) {
                case INVALID -> new Problem(ProblemCode.UNKNOWN_CREDENTIALS, proof.cause());
                case NO_LINE -> new Problem(ProblemCode.NOT_ALLOWED, proof.cause());
                case UNAVAILABLE -> Problem.notReady(proof.cause());
            };
        }
        return switch ((Authentication.Refused) why) {
            case NOTHING_SENT ->
                new Problem(
                        ProblemCode.CREDENTIALS_NEEDED,
                        "this registry needs credentials: " + howToLogIn(route, request));
            case UNKNOWN -> new Problem(ProblemCode.UNKNOWN_CREDENTIALS, "this name and password are not known here");
            case TOO_MANY_WRONG ->
                new Problem(
                        ProblemCode.TOO_MANY_WRONG_PASSWORDS,
                        "too many wrong passwords for this name came from your address; try again in a minute",
                        LOCKED_SECONDS);
            case BUSY -> Problem.overloaded("too many passwords are waiting for their check");
        };
    }
}
