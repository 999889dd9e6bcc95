package io.rollcall.server.api.http;

import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.access.Credentials;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.connections.HangUps;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.guard.ClientAddress;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.ReplicationHeaders;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.EurekaPeerRequests;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.watch.CallerTable;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.http.util.Header;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Caller} of an HTTP request, from its connection and from the decision of the access filter. */
public final class HttpCallers {

    private HttpCallers() {}

    /** For a route that only clients use. */
    public static Caller client(HttpRequestPacket request) {
        return caller(RequestOrigin.CLIENT, request);
    }

    /** Adds the registration that a write names, if any. Throws a {@link ProblemException} if that is no timestamp. */
    public static Caller withRegistration(Caller caller, HttpRequestPacket request) {
        String header = HttpTransport.REGISTRATION_HEADER;
        return caller.withRegistration(Parameters.timestamp(header, request.getHeader(header)));
    }

    /**
     * Removes the connection if a person has sent the registration, with curl or with {@code rollcall register}. The
     * instance may be a listener that an empty connection ends, so it gets no connect until it renews.
     */
    public static Caller asRegistrant(Caller caller, HttpRequestPacket request) {
        DataChunk agent = request.getHeaders().getValue(Header.UserAgent);
        boolean isManual =
                (agent != null && agent.startsWith("curl/", 0)) || request.containsHeader(HttpTransport.MANUAL_HEADER);
        return isManual ? caller.withConnection(null) : caller;
    }

    /** What the sender of a read asks for. */
    public static CallerTable.Interest interest(
            HttpRequestPacket request, Namespace namespace, String name, String protocol) {
        return CallerTable.Interest.of(
                        namespace,
                        name,
                        ClientAddress.orLoopback(request.getConnection()),
                        Admission.identity(request),
                        protocol)
                .by(claim(request));
    }

    /** The application that the sender names, if any. A value that is not URL-encoded counts as plain text. */
    public static CallerTable.@Nullable Claim claim(HttpRequestPacket request) {
        String text = request.getHeader(HttpTransport.APPLICATION_HEADER);
        if (text == null) {
            return null;
        }
        try {
            return CallerTable.Claim.of(URLDecoder.decode(text, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException notEncoded) {
            return CallerTable.Claim.of(text);
        }
    }

    /** For a route that Eureka servers use too. They mark their requests with a replication header. */
    public static Caller of(Registry registry, HttpRequestPacket request) {
        return ReplicationHeaders.mark(request) ? eurekaServer(registry, request) : client(request);
    }

    /** For a route of Eureka servers. Throws a {@link ProblemException} with 403 if this node does not trust the sender. */
    public static Caller eurekaServer(Registry registry, HttpRequestPacket request) {
        if (!ContextPath.namespace(request).isPublic()) {
            throw new ProblemException(
                    ProblemCode.NOT_ALLOWED,
                    "Eureka servers replicate only the namespace public; remove /ns/NAME from the peer's URL");
        }
        var sender = new EurekaPeerRequests.Sender(
                ClientAddress.of(request.getConnection()),
                request.getHeader("Authorization"),
                Admission.identity(request));
        if (!registry.eurekaPeers().accepts(sender)) {
            throw new ProblemException(
                    ProblemCode.UNKNOWN_EUREKA_PEER,
                    "replicated requests are accepted only from the Eureka servers in eureka-peers, identified by their"
                            + " credentials or addresses");
        }
        return caller(RequestOrigin.EUREKA_PEER, request);
    }

    /** The address of a refused sender and the name that it claims, for the log. */
    public static AuditLog.Sender unverified(HttpRequestPacket request) {
        return new AuditLog.Sender(
                ClientAddress.orLoopback(request.getConnection()),
                Credentials.plausibleName(request.getHeader("Authorization")));
    }

    private static Caller caller(RequestOrigin origin, HttpRequestPacket request) {
        return new Caller(
                origin,
                Admission.identity(request),
                ClientAddress.of(request.getConnection()),
                Caller.HTTP,
                () -> RawPath.line(request),
                OptionalLong.empty(),
                origin == RequestOrigin.CLIENT ? HangUps.connectionOf(request) : null);
    }

    /** Whether the sender has the role operate in a namespace. An admitted sender without a login has all rights. */
    public static boolean operates(HttpRequestPacket request, Namespace namespace) {
        Identity sender = Admission.identity(request);
        return sender == null || sender.has(Role.OPERATE, namespace);
    }
}
