package io.rollcall.server.platform.http;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.codec.StrictCodec;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.jersey.JerseyHandler;
import io.rollcall.server.platform.http.reply.AsyncResponses;
import io.rollcall.server.platform.http.reply.InFlight;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.http.reply.ResponseTimeout;
import io.rollcall.server.platform.http.reply.StalledClientCheck;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.route.RouteTable;
import io.rollcall.server.platform.http.wire.RequestDeadline;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.platform.measurement.LimitHits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.WriteHandler;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.io.NIOOutputStream;
import org.glassfish.grizzly.http.server.HttpHandler;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.RequestExecutorProvider;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.threadpool.Threads;
import org.glassfish.grizzly.utils.DelayedExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests that the {@link FastLane} does not answer. It looks up the {@link Route}, reads the body within
 * limits of size and time, and calls the handler on the declared threads. No thread waits for a slow sender.
 */
final class RequestDispatcher extends HttpHandler {
    private static final byte[] NO_BODY = new byte[0];

    /** Grizzly's objects for a request in progress, as measured. */
    private static final int REQUEST_BYTES = 14_336;

    private final RouteTable routes;
    private final JerseyHandler jersey;
    private final NodeState state;
    private final AbandonedWrites abandoned;
    private final InFlight inFlight;
    private final Workers workers;
    private final ReplySender sender;
    private final AsyncResponses later;
    private final long bodyMillis;
    private final LongSupplier nanos;
    private final LimitHits refusals;
    private final RequestExecutorProvider executors = this::executor;
    private final BodyMemory bodies;
    /** Peers have their own limit. If clients could use it up, this node would look dead to its peers. */
    private final BodyMemory peerBodies;

    /** Renewals have their own limit too, so that large registrations end no lease. */
    private final BodyMemory renewalBodies;

    private volatile boolean closing;
    private final AtomicBoolean running = new AtomicBoolean();

    RequestDispatcher(
            HttpPorts shared,
            RouteTable routes,
            JerseyHandler jersey,
            ReplySender sender,
            AsyncResponses later,
            LongSupplier nanos) {
        this.routes = routes;
        this.jersey = jersey;
        this.state = shared.state();
        this.abandoned = shared.abandoned();
        this.inFlight = sender.inFlight();
        this.workers = shared.workers();
        this.sender = sender;
        this.later = later;
        this.bodyMillis = shared.config().get(Keys.LIMIT_BODY_TIME).toMillis();
        this.nanos = nanos;
        this.refusals = shared.times().refusals;
        this.bodies = new BodyMemory(shared.budget(), false);
        this.peerBodies = new BodyMemory(shared.budget(), true);
        this.renewalBodies = new BodyMemory(shared.budget(), true);
    }

    /** Closes each connection after its next answer. */
    void startClosing() {
        closing = true;
    }

    @Override
    public void start() {
        running.set(true);
    }

    /** Ends the resources. Grizzly's own hook runs while connections are open, so that requests would fail. */
    void end() {
        if (running.getAndSet(false)) {
            jersey.end();
        }
    }

    @Override
    public RequestExecutorProvider getRequestExecutorProvider() {
        return executors;
    }

    /**
     * Chooses the thread for a request. A request that only enters a queue stays on the I/O thread, because that is cheaper
     * than waking another thread first. Grizzly also asks for the thread that continues a large answer.
     */
    private @Nullable Executor executor(Request request) {
        return onlyEntersQueue(request) && readsAnswers(request)
                ? Runnable::run
                : super.getRequestExecutorProvider().getExecutor(request);
    }

    private boolean onlyEntersQueue(Request request) {
        HttpRequestPacket packet = request.getRequest();
        Route route = routes.of(packet);
        if (route.role() == Role.PEER) {
            return packet.getContentLength() > 0 && !packet.isExpectContent() && !StrictCodec.isInPieces(packet);
        }
        // While all workers are busy, one of Grizzly's threads sends a cached answer, so that it does not wait for
        // them.
        return route.pool() == WorkerPool.READS
                && !route.isImmediate()
                && packet.getMethod() == Method.GET
                && packet.getContentLength() <= 0
                && !packet.isChunked()
                && !request.getResponse().isSuspended()
                && workers.hasFreeThread(WorkerPool.READS);
    }

    @Override
    public void service(Request request, Response response) {
        Route route = routes.of(request.getRequest());
        measure(route, request);
        sender.date(response.getResponse());
        if (closing) {
            response.setHeader("Connection", "close");
        }
        String wrong = RawPath.wrong(request.getRequestURI(), request.getQueryString());
        if (wrong != null) {
            refuse(request, response, Problem.badRequest(wrong).reply());
            return;
        }
        // Jersey puts the host name into a URI, and fails for names that are valid in the DNS only, for example with
        // an underscore.
        request.getRequest().serverName().setString("localhost");
        long announced = request.getContentLengthLong();
        boolean isChunked = request.getHeader("Transfer-Encoding") != null;
        int smallBody =
                isChunked ? BodyMemory.SMALL_BYTES : (int) Math.max(0, Math.min(announced, BodyMemory.SMALL_BYTES));
        ConnectionMemory.of(request.getRequest().getConnection())
                .hold(ConnectionMemory.Use.REQUEST, REQUEST_BYTES + smallBody);
        Reply refusal = route.handler().refusal(request);
        if (refusal == null && (announced > route.mostBodyBytes() || (isChunked && route.mostBodyBytes() == 0))) {
            refusal = Problem.tooLarge(route.mostBodyBytes()).reply();
        }
        if (refusal != null) {
            refuse(request, response, refusal);
        } else if (!state.mayAnswer(route)) {
            sender.send(
                    request, response, Problem.notReady(state.whyNotReadable()).reply());
        } else if (announced > 0 || isChunked) {
            readBody(route, request, response);
        } else {
            answerHead(route, request, response);
        }
    }

    /** Counts the request with its duration once the whole answer is written. */
    private void measure(Route route, Request request) {
        long begin = nanos.getAsLong();
        boolean isFromPeer = route.isFromPeer(request.getRequest());
        request.addAfterServiceListener(
                done -> route.times().add(done.getResponse().getStatus(), isFromPeer, nanos.getAsLong() - begin));
    }

    private void answerHead(Route route, Request request, Response response) {
        // A client that sends requests without reading the answers must not fill the memory with them.
        if (readsAnswers(request)) {
            if (route.isImmediate()) {
                answer(route, request, response, NO_BODY);
                return;
            }
            // The fast lane has tried the answers that are small enough for the I/O thread.
            Reply cached = Threads.isService() ? null : answerFast(route, request, NO_BODY);
            if (cached instanceof Reply.Whole || cached instanceof Reply.InPieces) {
                sender.send(request, response, cached);
                return;
            }
        }
        response.suspend(
                DelayedExecutor.UNSET_TIMEOUT,
                TimeUnit.MILLISECONDS,
                inFlight.one(),
                new ResponseTimeout(late -> false));
        onceWritable(request, response, () -> execute(route, request, response, NO_BODY));
    }

    private @Nullable Reply answerFast(Route route, Request request, byte[] body) {
        Reply dropped = abandoned.refusal(route, request.getRequest());
        return dropped != null ? dropped : route.answerFast(request.getRequest(), body, Integer.MAX_VALUE);
    }

    private static boolean readsAnswers(Request request) {
        return request.getRequest().getConnection().canWrite();
    }

    private void readBody(Route route, Request request, Response response) {
        // The fast lane has tried bodies that arrived with their head. If other requests wait for a worker, this one
        // must wait behind them or be refused like them.
        boolean mayBeFast = readsAnswers(request)
                && StrictCodec.isInPieces(request.getRequest())
                && !workers.isWaiting(route.pool());
        BodyMemory memory =
                route.role() == Role.PEER ? peerBodies : route.pool() == WorkerPool.RENEWALS ? renewalBodies : bodies;
        new BodyReader(this, request, response, route.mostBodyBytes(), memory.new Share(inFlight.one()), body -> {
                    Reply fast = mayBeFast ? answerFast(route, request, body) : null;
                    if (fast instanceof Reply.Whole) {
                        sender.send(request, response, fast);
                    } else if (!(fast instanceof Reply.Later late) || !answerLater(route, request, response, late)) {
                        execute(route, request, response, body);
                    }
                })
                .begin(bodyMillis);
    }

    /** Makes a change for a suspended request. Returns false if too many requests wait for their answer. */
    private boolean answerLater(Route route, Request request, Response response, Reply.Later late) {
        CompletableFuture<Reply.Whole> change = later.start(route.fastAnswers(), late);
        if (change == null) {
            return false;
        }
        CompletableFuture<Void> _ = change.thenAccept(reply -> later.execute(() -> {
            if (response.isSuspended()) {
                sender.send(request, response, reply);
            }
            later.ended();
        }));
        return true;
    }

    /** Runs a task for a suspended request once the client has read the previous answer. */
    private void onceWritable(Request request, Response response, Runnable task) {
        NIOOutputStream out = response.getNIOOutputStream();
        if (out.canWrite()) {
            task.run();
            return;
        }
        StalledClientCheck.begin((NIOConnection) request.getRequest().getConnection(), response, sender);
        out.notifyCanWrite(new WriteHandler() {
            @Override
            public void onWritePossible() {
                ResponseTimeout.stop(response);
                task.run();
            }

            @Override
            public void onError(Throwable gone) {
                ReplySender.finish(response);
            }
        });
    }

    private void execute(Route route, Request request, Response response, byte[] body) {
        abandoned.queued(request.getRequest());
        try {
            workers.executor(route.pool()).execute(() -> answer(route, request, response, body));
        } catch (RejectedExecutionException full) {
            refusals.count(Keys.LIMIT_QUEUE);
            sender.send(request, response, Problem.tooManyRequests().reply());
        }
    }

    private void answer(Route route, Request request, Response response, byte[] body) {
        try {
            Reply dropped = abandoned.refusal(route, request.getRequest());
            Reply reply = dropped != null ? dropped : route.handler().answer(request, response, body);
            if (reply instanceof Reply.Deferred deferred) {
                sender.defer(request, response, deferred);
            } else if (reply != null) {
                sender.send(request, response, reply);
            }
        } catch (ProblemException refused) {
            sender.send(request, response, refused.problem().reply());
        } catch (Exception failure) {
            sender.fail(request, response, failure);
        }
    }

    /** Refuses a request, and discards its body for a time: some clients read only after they have sent all. */
    void refuse(Request request, Response response, Reply refusal) {
        response.setHeader("Connection", "close");
        RequestDeadline.endWithin(request.getRequest().getConnection(), bodyMillis);
        sender.send(request, response, refusal);
    }
}
