package io.rollcall.server.protocol.nacos.grpc;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.AbandonedWrites;
import io.rollcall.server.protocol.nacos.config.NoConfig;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.watch.CallerTable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the requests of gRPC clients. It runs on the network threads, and never blocks. */
public final class GrpcRequests {
    private static final String BATCH = "BatchInstanceRequest";
    private static final String SUBSCRIBE = "SubscribeServiceRequest";

    /** The requests whose answer is a list. */
    private static final Set<String> READS = Set.of(SUBSCRIBE, "ServiceQueryRequest", "ServiceListRequest");

    private final NodeContext node;
    private final Naming naming;
    private final ServiceListings listings;
    private final Logins logins;
    private final GrpcSessions sessions;
    private final ConfigRequests configRequests;

    /** Persistent changes that may wait for the log. */
    private final Semaphore waiting;

    private final Map<String, Handler> handlers = Map.of(
            "InstanceRequest",
            this::instance,
            "PersistentInstanceRequest",
            this::instance,
            BATCH,
            this::batch,
            SUBSCRIBE,
            this::subscribe,
            "ServiceQueryRequest",
            this::query,
            "ServiceListRequest",
            this::list);

    private final Map<Result, LongAdder> counts = new ConcurrentHashMap<>();

    private record Sender(Caller caller, String app) {}

    private interface Handler {
        CompletableFuture<byte[]> answer(GrpcSession session, Fields request, Sender sender);
    }

    /** A kind of answer. Requests that this node does not know have the type {@code other}. */
    public record Result(String type, int errorCode) {}

    public GrpcRequests(
            NodeContext node,
            Naming naming,
            ServiceListings listings,
            Logins logins,
            GrpcSessions sessions,
            NoConfig noConfig) {
        this.node = node;
        this.naming = naming;
        this.listings = listings;
        this.logins = logins;
        this.sessions = sessions;
        configRequests = new ConfigRequests(noConfig);
        waiting = new Semaphore(node.config().get(Keys.LIMIT_QUEUE));
    }

    /** The result is never a failure: a refusal is a message too. */
    CompletableFuture<byte[]> answer(GrpcSession session, byte[] message, BooleanSupplier isCancelled) {
        String type = "other";
        CompletableFuture<byte[]> answer;
        try {
            session.heard();
            Payload payload = Payload.decode(message);
            if (ConfigRequests.handles(payload) && session.isSetUp()) {
                ConfigRequests.Answer given = configRequests.answer(session.address(), payload);
                counts.computeIfAbsent(new Result(payload.type(), given.errorCode()), _ -> new LongAdder())
                        .increment();
                return completedFuture(given.encode());
            }
            Handler handler = handlers.get(payload.type());
            if (handler != null
                    || payload.type().equals("ServerCheckRequest")
                    || payload.type().equals("HealthCheckRequest")) {
                type = payload.type();
            }
            answer = dispatch(session, payload, handler, isCancelled);
        } catch (RuntimeException failure) {
            answer = CompletableFuture.failedFuture(failure);
        }
        String counted = type;
        return answer.handle((encoded, failure) -> {
            NacosException refusal = failure == null ? null : NacosException.of(failure);
            Result result = new Result(counted, refusal == null ? 0 : refusal.code().grpc);
            counts.computeIfAbsent(result, _ -> new LongAdder()).increment();
            return refusal == null ? encoded : Messages.error(refusal);
        });
    }

    private CompletableFuture<byte[]> dispatch(
            GrpcSession session, Payload payload, @Nullable Handler handler, BooleanSupplier isCancelled) {
        if (payload.type().equals("ServerCheckRequest")) {
            return node.mayBeRead()
                    ? completedFuture(Messages.serverCheck(session.id()))
                    : sessions.beforeRefusal(session).thenCompose(passed -> CompletableFuture.failedFuture(notReady()));
        }
        boolean isRead = READS.contains(payload.type());
        if (isRead && !node.mayBeRead()) {
            throw notReady();
        }
        if (!session.isSetUp()) {
            throw new NacosException(Code.NO_SETUP, "this connection has sent no ConnectionSetupRequest");
        }
        if (payload.type().equals("HealthCheckRequest")) {
            return completedFuture(Messages.HEALTHY);
        }
        if (handler == null) {
            throw new NacosException(
                    Code.UNSUPPORTED,
                    "Rollcall serves only the naming service of Nacos, not '" + Excerpt.of(payload.type())
                            + "'; for configuration, keep a Nacos server");
        }
        Key<Integer> limit = payload.type().equals(BATCH) ? Keys.LIMIT_BATCH : Keys.LIMIT_DOCUMENT;
        if (payload.body().length > node.config().get(limit) * 1_024) {
            throw new NacosException(
                    Code.INVALID,
                    "the request has " + payload.body().length + " bytes; " + limit.name() + " allows "
                            + node.config().get(limit) + " KiB");
        }
        Logins.Origin origin = session.origin();
        session.needsNewCertificate = payload.token().isEmpty() && logins.needsNewCertificate(origin);
        CompletableFuture<Logins.Admitted> login = logins.byToken(origin, payload.token());
        AbandonedWrites abandoned = node.http().abandoned();
        boolean mayBeLate = !isRead && abandoned.pauses().isRecovering();
        CompletableFuture<Logins.Admitted> ready =
                turnOf(session, payload, mayBeLate).thenCompose(passed -> login);
        return session.await(ready, payload).thenCompose(client -> {
            if (mayBeLate && (session.isClosed() || isCancelled.getAsBoolean())) {
                abandoned.countDropped();
                throw new NacosException(Code.UNAVAILABLE, AbandonedWrites.WHY);
            }
            sessions.loggedIn(session, client);
            CompletableFuture<byte[]> answer = handler.answer(
                    session, Fields.parseRequest(payload.body()), new Sender(client.caller(), payload.app()));
            // Only the answer of a write waits, so that the write cannot follow one at the client's next node.
            return isRead ? answer : session.await(session.afterMove(), payload).thenCompose(passed -> answer);
        });
    }

    /** Completes when a request may run. A subscription itself waits for a move, because a late answer could replace a newer push. */
    private static CompletableFuture<Void> turnOf(GrpcSession session, Payload payload, boolean mayBeLate) {
        if (mayBeLate) {
            return session.afterWaitingInput();
        }
        return payload.type().equals(SUBSCRIBE) ? session.afterMove() : completedFuture(null);
    }

    private static NacosException notReady() {
        return new NacosException(Code.NOT_READY, "this node has not learned yet what the others know; ask another");
    }

    private static Service service(Fields request) {
        return Service.parse(request.text("namespace"), request.text("groupName"), request.text("serviceName"));
    }

    private CompletableFuture<byte[]> instance(GrpcSession session, Fields request, Sender sender) {
        Service service = service(request);
        NacosInstance instance = NacosJson.read(request.object("instance"));
        String type = request.text("type");
        if (type.equals("registerInstance")) {
            if (!instance.ephemeral()) {
                return logged(() -> naming.register(service, instance, sender.caller), Messages.REGISTERED);
            }
            session.subscriber.noteRequest();
            session.instances.replace(service, List.of(instance), sender.caller);
            return completedFuture(Messages.REGISTERED);
        }
        if (!type.equals("deregisterInstance")) {
            throw new NacosException(
                    Code.INVALID, "type is '" + Excerpt.of(type) + "'; use registerInstance or deregisterInstance");
        }
        if (!instance.ephemeral()) {
            return logged(() -> naming.deregister(service, instance, sender.caller), Messages.DEREGISTERED);
        }
        // After a move, a client deregisters what its last connection has registered.
        return session.instances.deregister(service, instance, sender.caller)
                ? completedFuture(Messages.DEREGISTERED)
                : naming.deregister(service, instance, sender.caller).thenApply(done -> Messages.DEREGISTERED);
    }

    /** Makes a change that waits for the log. */
    private CompletableFuture<byte[]> logged(Supplier<CompletableFuture<Void>> change, byte[] answer) {
        if (!waiting.tryAcquire()) {
            throw new NacosException(
                    Code.UNAVAILABLE, "too many persistent changes are waiting (limits.queue); try again");
        }
        return completedFuture(change)
                .thenCompose(Supplier::get)
                .whenComplete((done, failure) -> waiting.release())
                .thenApply(done -> answer);
    }

    private CompletableFuture<byte[]> batch(GrpcSession session, Fields request, Sender sender) {
        List<NacosInstance> instances =
                request.objects("instances").stream().map(NacosJson::read).toList();
        if (!instances.stream().allMatch(NacosInstance::ephemeral)) {
            throw new NacosException(Code.INVALID, "a batch takes only ephemeral instances");
        }
        session.subscriber.noteRequest();
        session.instances.replace(service(request), instances, sender.caller);
        return completedFuture(Messages.BATCH_REGISTERED);
    }

    private CompletableFuture<byte[]> subscribe(GrpcSession session, Fields request, Sender sender) {
        ServiceQuery query =
                new ServiceQuery(service(request), request.text("clusters"), false, false).by(session.kind);
        naming.requireRightToRead(sender.caller, query.service().namespace());
        if (request.flag("subscribe", true)) {
            session.subscriber.noteRequest();
            try {
                listings.requireKnown(query.service());
            } catch (NacosException restarted) {
                if (session.kind.has(ClientKind.Trait.RARELY_RETRIES)) {
                    // The first instance of the service then causes a push.
                    session.subscriber.poll(query, ServiceQuery.claim(sender.app));
                }
                throw restarted;
            }
            return completedFuture(
                    Messages.subscribed(session.subscriber.subscribe(query, ServiceQuery.claim(sender.app))));
        }
        session.subscriber.unsubscribe(query);
        return completedFuture(Messages.subscribed(listings.of(query)));
    }

    private CompletableFuture<byte[]> query(GrpcSession session, Fields request, Sender sender) {
        ServiceQuery query = new ServiceQuery(
                        service(request), request.text("cluster"), request.flag("healthyOnly", false), false)
                .by(session.kind);
        naming.requireRightToRead(sender.caller, query.service().namespace());
        listings.requireKnown(query.service());
        CallerTable callers = node.core().watches().callers();
        callers.read(query.interest(session.address(), sender.caller.identity()).by(ServiceQuery.claim(sender.app)));
        return completedFuture(Messages.queried(session.subscriber.query(query)));
    }

    private CompletableFuture<byte[]> list(GrpcSession session, Fields request, Sender sender) {
        var namespace = Service.namespace(request.text("namespace"));
        naming.requireRightToRead(sender.caller, namespace);
        return completedFuture(listings.servicesOfGroup(namespace, request, Integer.MAX_VALUE, Messages::services));
    }

    /** The number of answered requests. */
    public Map<Result, LongAdder> counts() {
        return Collections.unmodifiableMap(counts);
    }
}
