package io.rollcall.server.protocol.consul;

import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.HangUps;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.guard.ClientAddress;
import io.rollcall.server.platform.http.guard.LoginChallenge;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.DirectResource;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.WatchHub;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;

/** The routes of Consul that have an index, so that a client can wait for a change. */
@Path("/v1")
public record CatalogResource(NodeContext node, Catalog catalog, BlockingQueries blocking, RestartGrace grace)
        implements DirectResource {

    static final String TOKEN = "X-Consul-Token";

    private static final int FULL_RETRY_SECONDS = 5;

    /** The heap of a waiting request for each character of its query, in all copies and parameters. */
    private static final int CHARACTER_BYTES = 64;

    @GET
    @Path("catalog/services")
    @RoutePolicy(
            role = Role.READ,
            scope = Scope.ANY,
            pool = WorkerPool.READS,
            needsSync = true,
            tokenHeader = TOKEN,
            fastPath = CachedReads.Names.class)
    public Reply names(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, new CatalogQuery.Names(asked.namespace()));
    }

    @GET
    @Path("catalog/nodes")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true, tokenHeader = TOKEN)
    public Reply nodes(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, new CatalogQuery.Nodes(asked.namespace()));
    }

    @GET
    @Path("catalog/service/{name}")
    @RoutePolicy(
            role = Role.READ,
            scope = Scope.ANY,
            pool = WorkerPool.READS,
            needsSync = true,
            tokenHeader = TOKEN,
            fastPath = CachedReads.Instances.class)
    public Reply instances(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, asked.instances(false));
    }

    @GET
    @Path("health/service/{name}")
    @RoutePolicy(
            role = Role.READ,
            scope = Scope.ANY,
            pool = WorkerPool.READS,
            needsSync = true,
            tokenHeader = TOKEN,
            fastPath = CachedReads.InstancesWithChecks.class)
    public Reply instancesWithChecks(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, asked.instances(true));
    }

    @GET
    @Path("health/checks/{name}")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true, tokenHeader = TOKEN)
    public Reply checksOfService(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, new CatalogQuery.Checks(asked.namespace(), asked.application(), CatalogQuery.Checks.ANY));
    }

    @GET
    @Path("health/state/any")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true, tokenHeader = TOKEN)
    public Reply checks(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, new CatalogQuery.Checks(asked.namespace(), null, CatalogQuery.Checks.ANY));
    }

    @GET
    @Path("health/state/{state:passing|warning|critical}")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true, tokenHeader = TOKEN)
    public Reply checksInState(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, new CatalogQuery.Checks(asked.namespace(), null, asked.lastSegment()));
    }

    /** fabio watches two keys. If their 404 has no index to wait on, it asks again without a pause. */
    @GET
    @Path("kv/{key:.*}")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, tokenHeader = TOKEN)
    public Reply key(Request request, byte[] body) {
        CatalogRequest asked = asked(request.getRequest());
        return answer(asked, new CatalogQuery.MissingKey(asked.namespace()));
    }

    /**
     * Answers without blocking; null if the request would wait, is wrong, or has no cached answer of at most
     * {@code mostBytes}.
     */
    @Nullable
    Reply cached(HttpRequestPacket request, Function<CatalogRequest, CatalogQuery> reading, int mostBytes) {
        if (request.getContentLength() > 0
                || request.requiresAcknowledgement()
                || request.containsHeader(Header.TransferEncoding)
                || RawPath.wrong(request.getRequestURI(), request.getQueryString()) != null) {
            return null;
        }
        try {
            CatalogRequest asked = asked(request);
            CatalogQuery query = reading.apply(asked);
            long index = asked.index();
            Duration _ = asked.waitTime(); // A wrong time is refused also if the request does not wait.
            Reply refusal = refusal(asked, query);
            if (refusal != null) {
                return refusal;
            }
            Reply.Whole reply = catalog.cachedReply(query, index, asked.acceptsGzip());
            if (reply == null || reply.length() > mostBytes) {
                return null;
            }
            polled(request, query, Duration.ZERO);
            return reply;
        } catch (ProblemException wrong) {
            // The resource reports the problem.
            return null;
        }
    }

    private @Nullable Reply refusal(CatalogRequest asked, CatalogQuery query) {
        Optional<Outcome.Refused> refused =
                node.registry().permissions().refusalToRead(HttpCallers.client(asked.request()), query.namespace());
        if (refused.isPresent()) {
            return Refusals.problem(refused.get()).reply();
        }
        if (isWithheld(query)) {
            return restarted();
        }
        if (asked.mayMeanPublic(query.namespace()) && !node.reader().own().exists(query.namespace())) {
            throw ProblemException.badRequest("the namespace default has no instances. For Consul's default, name"
                    + " public or no namespace; for a namespace with this name, start the path with /ns/default");
        }
        return null;
    }

    private CatalogRequest asked(HttpRequestPacket request) {
        return CatalogRequest.of(request, node.reader()::isRemote);
    }

    private Reply answer(CatalogRequest asked, CatalogQuery query) {
        long index = asked.index();
        Duration time = asked.waitTime();
        Reply refusal = refusal(asked, query);
        if (refusal != null) {
            return refusal;
        }
        HttpRequestPacket request = asked.request();
        InetAddress address = ClientAddress.orLoopback(request.getConnection());
        boolean gzip = asked.acceptsGzip();
        WatchHub watches = node.core().watches();
        Catalog.Document document = catalog.document(query);
        if (Indexes.forClient(document.index(), index) != index) {
            polled(request, query, Duration.ZERO);
            return catalog.reply(query, document, index, gzip);
        }
        int queryBytes = CHARACTER_BYTES * request.getQueryStringDC().getLength();
        Optional<String> full = ConnectionMemory.of(request.getConnection())
                .startWatch(query.bytes() + queryBytes)
                .or(() -> watches.reserve(address));
        if (full.isPresent()) {
            return new Problem(ProblemCode.NO_ROOM_FOR_WATCHER, full.get(), FULL_RETRY_SECONDS).reply();
        }
        polled(request, query, time);
        BooleanSupplier hasAccess = Admission.whileCurrent(request, query.namespace());
        NIOConnection connection = (NIOConnection) request.getConnection();
        AtomicBoolean hasHungUp = new AtomicBoolean();
        CompletableFuture<Void> over = blocking.await(query, document.hash(), time, () -> {
            hasHungUp.set(HangUps.hasHungUp(connection));
            return hasHungUp.get();
        });
        CompletableFuture<Void> _ = over.thenRun(() -> watches.release(address));
        return new Reply.Deferred(over, () -> {
            if (hasHungUp.get()) {
                // The client still gets its answer, because it may have closed only its sending side.
                request.getResponse().setHeader(Header.Connection, "close");
            }
            return hasAccess.getAsBoolean() ? current(query, index, gzip) : accessEnded();
        });
    }

    private void polled(HttpRequestPacket request, CatalogQuery query, Duration wait) {
        String name = Objects.requireNonNullElse(query.application(), CallerTable.ALL);
        CallerTable.Interest interest = HttpCallers.interest(request, query.namespace(), name, "Consul");
        WatchHub watches = node.core().watches();
        watches.pollers().polled(interest.address(), wait);
        if (!(query instanceof CatalogQuery.MissingKey)) {
            watches.callers().read(interest, wait);
        }
    }

    private Reply current(CatalogQuery query, long index, boolean gzip) {
        if (!node.mayBeRead()) {
            return Problem.notReady(node.whyNotReadable()).reply();
        }
        return isWithheld(query) ? restarted() : catalog.reply(query, catalog.document(query), index, gzip);
    }

    /** After a restart, a list lacks applications, and an unknown application may still return. */
    private boolean isWithheld(CatalogQuery query) {
        return !(query.application() == null ? grace.isOver() : grace.mayDeny())
                && !(query instanceof CatalogQuery.MissingKey)
                && (query.application() == null || catalog.version(catalog.list(query), query) == null);
    }

    private static Reply restarted() {
        return Problem.notReady(RestartGrace.REFUSAL).reply();
    }

    private static Reply accessEnded() {
        return new Problem(ProblemCode.UNKNOWN_CREDENTIALS, "this password was removed while the request waited")
                .reply(Map.of(LoginChallenge.HEADER, LoginChallenge.PASSWORD));
    }
}
