package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Authentication;
import io.rollcall.server.platform.access.Login;
import io.rollcall.server.platform.access.LoginTokens;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.connections.ClientCertificates;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.route.RouteTable;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpPacket;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.http.util.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a request pass if its sender has the role that the {@link Route} declares. It runs in front of everything that
 * answers, on nodes with an access file only. Messages of peers pass, because they prove the cluster secret later.
 */
public final class AccessFilter extends BaseFilter {
    private static final Logger log = LoggerFactory.getLogger(AccessFilter.class);

    /** The operator's change that a connection waits for. A connection has one request at a time. */
    private static final Attribute<AuditedChange> UNANSWERED =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.audited-change");

    private static final Pattern TOKEN_PARAMETER = Pattern.compile("(?:^|&)token=([^&]+)");
    private static final Pattern NACOS_PARAMETER = Pattern.compile("(?:^|&)accessToken=([^&]+)");

    private final AccessControl access;
    private final RouteTable routes;
    private final AccessJournal journal;
    private final FilterRefusals refusals;
    private final Consumer<HttpRequestPacket> onWait;

    /**
     * @param speaksTls whether the port speaks TLS, so that callers with plain HTTP are noted
     * @param onWait gets each request that begins to wait for the check of its password or token
     */
    public AccessFilter(
            AccessControl access,
            RouteTable routes,
            boolean speaksTls,
            FilterRefusals refusals,
            Consumer<HttpRequestPacket> onWait) {
        this.onWait = onWait;
        this.journal = new AccessJournal(access, speaksTls);
        this.access = access;
        this.routes = routes;
        this.refusals = refusals;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        if (!(context.getMessage() instanceof HttpContent content)
                || !(content.getHttpHeader() instanceof HttpRequestPacket request)
                // If the request was admitted before, this is a further piece of its body.
                || Admission.of(request) != null) {
            return context.getInvokeAction();
        }
        Route route = routes.of(request);
        if (route.role() == Role.PEER) {
            journal.admitted(request, null, route);
            return context.getInvokeAction();
        }
        if (route.role() == Role.ANYONE || LoginChallenge.isLeftToThePage(route, request)) {
            return context.getInvokeAction();
        }
        long began = refusals.nanos().getAsLong();
        DataChunk header = request.getHeaders().getValue(Header.Authorization);
        if (header == null) {
            String ofNacos = nacosToken(route, request);
            if (ofNacos != null) {
                InetAddress address = ClientAddress.orLoopback(context.getConnection());
                return await(
                        context,
                        request,
                        access.credentials().checkToken(LoginTokens.Use.NACOS, ofNacos, address),
                        began);
            }
            String token = route.tokenHeader().isEmpty() ? null : token(request, route.tokenHeader(), TOKEN_PARAMETER);
            return token == null
                    ? decide(
                            context,
                            request,
                            access.credentials().checkCertificate(ClientCertificates.of(request)),
                            began)
                    : check(context, request, "Bearer " + token, began);
        }
        ByteChunk bytes = HeaderBytes.bytes(header);
        Authentication known =
                bytes == null ? null : access.credentials().find(bytes.getBuffer(), bytes.getStart(), bytes.getEnd());
        if (known != null) {
            return decide(context, request, known, began);
        }
        return check(context, request, header.toString(), began);
    }

    /** The token of a Nacos request without a route, which then gets 404 or 405. Nacos's routes check tokens themselves. */
    private static @Nullable String nacosToken(Route route, HttpRequestPacket request) {
        return route.label().equals(RequestTimes.UNMATCHED)
                        && request.getRequestURI().startsWith("/nacos/")
                ? token(request, "accessToken", NACOS_PARAMETER)
                : null;
    }

    /** The secret in a header, or else in a parameter; null if there is none. */
    private static @Nullable String token(HttpRequestPacket request, String header, Pattern inQuery) {
        String inHeader = request.getHeader(header);
        if (inHeader != null && !inHeader.isEmpty()) {
            return inHeader;
        }
        String query = request.getQueryString();
        Matcher parameter = inQuery.matcher(query == null ? "" : query);
        if (!parameter.find()) {
            return null;
        }
        try {
            return URLDecoder.decode(parameter.group(1), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException broken) {
            return null;
        }
    }

    private NextAction check(FilterChainContext context, HttpRequestPacket request, String header, long began) {
        // Before the check is queued, so that a stall of this thread counts as a part of the wait.
        onWait.accept(request);
        CompletableFuture<Authentication> check =
                access.credentials().check(header, ClientAddress.orLoopback(context.getConnection()));
        return await(context, request, check, began);
    }

    private NextAction await(
            FilterChainContext context,
            HttpRequestPacket request,
            CompletableFuture<Authentication> check,
            long began) {
        if (check.isDone()) {
            return decide(context, request, check.join(), began);
        }
        onWait.accept(request);
        // Suspend the connection until the password or token is checked, so that no thread has to wait.
        context.suspend();
        NextAction suspended = context.getSuspendAction();
        CompletableFuture<Void> _ = check.thenAccept(authentication -> resume(context, request, authentication, began));
        return suspended;
    }

    private void resume(
            FilterChainContext context, HttpRequestPacket request, Authentication authentication, long began) {
        try {
            context.resume(decide(context, request, authentication, began));
        } catch (RuntimeException fault) {
            log.error("a request failed on a fault of this server; please report it", fault);
            context.getConnection().closeSilently();
        }
    }

    private NextAction decide(
            FilterChainContext context, HttpRequestPacket request, Authentication authentication, long began) {
        Route route = routes.of(request);
        Login sender = access.loginOf(authentication);
        Problem problem = null;
        if (sender != null) {
            problem = AccessRules.refusal(sender.identity(), route, request);
        } else if (!access.admitsAnonymous()) {
            problem = AccessRules.refusal(authentication, route, request);
        }
        if (problem != null) {
            journal.refused(request, route, authentication, problem);
            Reply.Whole reply = problem.reply(problem.status() == 401 ? LoginChallenge.to(request) : Map.of());
            return refusals.refuse(context, request, reply, began);
        }
        if (sender instanceof Login.ByProof proven) {
            ConnectionMemory.of(context.getConnection())
                    .hold(ConnectionMemory.Use.PROOF, proven.held().heapBytes());
        }
        AuditedChange change = journal.admitted(request, sender, route);
        new Admission(access, sender, change).keep(request);
        if (change != null) {
            UNANSWERED.set(context.getConnection(), change);
        }
        return context.getInvokeAction();
    }

    /** Writes the audit line of a change before its answer leaves. */
    @Override
    public NextAction handleWrite(FilterChainContext context) {
        AuditedChange change = UNANSWERED.get(context.getConnection());
        if (change != null
                && context.getMessage() instanceof HttpPacket packet
                && packet.getHttpHeader() instanceof HttpResponsePacket response
                && !response.isInterimResponse()) {
            UNANSWERED.remove(context.getConnection());
            change.answered(response.getStatus());
        }
        return context.getInvokeAction();
    }

    @Override
    public NextAction handleClose(FilterChainContext context) {
        AuditedChange change = UNANSWERED.get(context.getConnection());
        if (change != null) {
            change.disconnected();
        }
        return context.getInvokeAction();
    }
}
