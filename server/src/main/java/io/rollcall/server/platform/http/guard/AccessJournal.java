package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Authentication;
import io.rollcall.server.platform.access.Credentials;
import io.rollcall.server.platform.access.Login;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.access.UnsecuredCallers;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.Route;
import java.net.InetAddress;
import java.util.Objects;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.util.Header;
import org.jspecify.annotations.Nullable;

/**
 * Notes the decisions of the {@link AccessFilter} that an operator wants to see.
 *
 * @param speaksTls whether callers with plain HTTP are noted
 */
record AccessJournal(AccessControl access, boolean speaksTls) {
    /** Notes a refused request. If its sender is unknown, the log shows the name that it claims to have. */
    void refused(HttpRequestPacket request, Route route, Authentication authentication, Problem problem) {
        String name;
        if (authentication instanceof Authentication.Known known) {
            name = known.login().identity().name();
        } else {
            name = authentication instanceof Authentication.RefusedProof proof
                    ? proof.name()
                    : claimedName(request, access);
        }
        refused(access.audit(), request, route, name, problem);
    }

    static void refused(AuditLog audit, HttpRequestPacket request, Route route, String name, Problem problem) {
        if (route.role() == Role.EUREKA) {
            audit.refusedBatch(sender(request, name), RawPath.line(request), problem.status(), problem.detail());
        } else {
            audit.refused(sender(request, name), RawPath.line(request), problem.status(), problem.detail());
        }
    }

    static String authorization(HttpRequestPacket request) {
        return Objects.requireNonNullElse(request.getHeader(Header.Authorization), "");
    }

    /** The unverified name in the credentials of a request, unless it may be a secret; empty if there is none. */
    static String claimedName(HttpRequestPacket request, @Nullable AccessControl access) {
        String header = request.getHeader(Header.Authorization);
        return access == null
                ? Credentials.plausibleName(header)
                : access.credentials().claimedName(header);
    }

    /**
     * Notes an admitted request if its sender lacks credentials or TLS.
     *
     * @return the audit line if an operator makes a change, else null
     */
    @Nullable
    AuditedChange admitted(HttpRequestPacket request, @Nullable Login sender, Route route) {
        String name = sender == null ? "" : sender.identity().name();
        boolean isPlain = speaksTls && !request.isSecure();
        boolean isKnown = sender != null || route.role() == Role.PEER;
        if (!isKnown || isPlain) {
            String app = route.role() == Role.REGISTER ? route.application(request) : null;
            access.unsecured()
                    .saw(new UnsecuredCallers.Client(
                            address(request),
                            name,
                            Objects.requireNonNullElse(app, ""),
                            Objects.requireNonNullElse(request.getHeader(Header.UserAgent), ""),
                            isPlain));
        }
        // An operator of any namespace is audited, because a maintenance rule can change namespaces outside its path.
        boolean isOperator = sender == null
                ? route.role() == Role.OPERATE || route.role() == Role.ADMIN
                : sender.identity().hasSomewhere(Role.OPERATE);
        boolean isRead =
                route.role() == Role.READ || (route.role() == Role.OPERATE && request.getMethod() == Method.GET);
        return !isRead && isOperator
                ? new AuditedChange(access.audit(), sender(request, name), RawPath.line(request))
                : null;
    }

    static AuditLog.Sender sender(HttpRequestPacket request, String name) {
        return new AuditLog.Sender(address(request), name);
    }

    private static InetAddress address(HttpRequestPacket request) {
        return ClientAddress.orLoopback(request.getConnection());
    }
}
