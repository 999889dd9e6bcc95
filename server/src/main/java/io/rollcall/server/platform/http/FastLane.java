package io.rollcall.server.platform.http;

import io.rollcall.server.platform.http.codec.StrictCodec;
import io.rollcall.server.platform.http.reply.AsyncResponses;
import io.rollcall.server.platform.http.reply.InFlight;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.route.RouteTable;
import io.rollcall.server.platform.http.workers.Workers;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.FilterChainEvent;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.filterchain.ShutdownEvent;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.NIOTransport;
import org.glassfish.grizzly.nio.SelectorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the most frequent requests on the thread that reads them, by the {@link FastPath} of their route. It runs
 * before Grizzly prepares a request for use by other threads, which would cost more than the answer. Nothing here may
 * block. All other requests pass unchanged to the {@link RequestDispatcher}.
 */
final class FastLane extends BaseFilter {
    private static final Logger log = LoggerFactory.getLogger(FastLane.class);

    /** Maximum size of a body in bytes. Parsing such a body takes Grizzly's thread no longer than a few renewals. */
    private static final int MOST_BODY_BYTES = 16_384;

    /** Maximum size of an answer in bytes: Grizzly drops a client that leaves more of an answer unread. */
    private static final int MOST_ANSWER_BYTES = 4 * ReplySender.SEND_BUFFER;

    private static final byte[] NO_BODY = new byte[0];

    private static final String FAULT = "the fast lane failed on a fault of this server; please report it";

    private final RouteTable routes;
    private final NodeState state;
    private final AbandonedWrites abandoned;
    private final ReplySender sender;
    private final Workers workers;
    private final AsyncResponses later;
    private final InFlight inFlight;
    private final LongSupplier nanos;
    private volatile boolean open = true;

    FastLane(HttpPorts shared, RouteTable routes, ReplySender sender, AsyncResponses later, LongSupplier nanos) {
        this.routes = routes;
        this.state = shared.state();
        this.abandoned = shared.abandoned();
        this.sender = sender;
        this.workers = sender.workers();
        this.later = later;
        this.inFlight = sender.inFlight();
        this.nanos = nanos;
    }

    /** Passes all further requests to the {@link RequestDispatcher}. */
    void close() {
        open = false;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        if (!(context.getMessage() instanceof HttpContent content)
                || !(content.getHttpHeader() instanceof HttpRequestPacket request)) {
            return context.getInvokeAction();
        }
        // A client that sends requests without reading the answers must not fill the memory with them.
        if (!open
                || !content.isLast()
                || HttpContent.isBroken(content)
                || !context.getConnection().canWrite()) {
            return context.getInvokeAction();
        }
        long begin = nanos.getAsLong();
        Route kept = RouteTable.kept(request);
        Route route = kept == null ? routes.find(request) : kept;
        Reply reply = route.fastPath() == null ? null : answer(route, request, content.getContent());
        if (reply instanceof Reply.Whole whole) {
            return send(context, request, route, whole, begin);
        }
        CompletableFuture<Reply.Whole> change =
                reply instanceof Reply.Later late ? later.start(route.fastAnswers(), late) : null;
        if (change == null) {
            RouteTable.keep(request, route);
            return context.getInvokeAction();
        }
        // The connection waits for the reply, but no thread does.
        context.suspend();
        NextAction suspended = context.getSuspendAction();
        inFlight.one();
        CompletableFuture<Void> _ = change.thenAccept(
                whole -> onReader(context, () -> context.resume(send(context, request, route, whole, begin))));
        return suspended;
    }

    /**
     * Ends a late answer on the thread that reads the connection. That thread can read on without being woken again, and
     * one wake-up is enough for all answers that are known at the same time.
     */
    private void onReader(FilterChainContext context, Runnable end) {
        NIOConnection connection = (NIOConnection) context.getConnection();
        CompletionHandler<SelectorHandler.Task> ended = new EmptyCompletionHandler<>() {
            @Override
            public void completed(SelectorHandler.Task task) {
                inFlight.ended();
                later.ended();
            }

            @Override
            public void failed(Throwable failure) {
                if (connection.isOpen()) {
                    log.error(FAULT, failure);
                    connection.closeSilently();
                }
                inFlight.ended();
                later.ended();
            }
        };
        SelectorHandler.Task task = () -> {
            end.run();
            return true;
        };
        ((NIOTransport) connection.getTransport())
                .getSelectorHandler()
                .enque(connection.getSelectorRunner(), task, ended);
    }

    private NextAction send(
            FilterChainContext context, HttpRequestPacket request, Route route, Reply.Whole reply, long begin) {
        if (reply.status().getStatusCode() >= 400) {
            // The route decides the form of a refusal.
            RouteTable.keep(request, route);
        }
        sender.sendFromFilter(context, request, reply);
        // No fast path answers requests with a replication header.
        route.times().add(reply.status().getStatusCode(), false, nanos.getAsLong() - begin);
        request.getResponse().recycle();
        request.recycle();
        return context.getStopAction();
    }

    /** Requests whose late answer is not written yet are a part of a clean stop. Grizzly does not know them. */
    @Override
    public NextAction handleEvent(FilterChainContext context, FilterChainEvent event) {
        if (event instanceof ShutdownEvent shutdown) {
            shutdown.addShutdownTask(() -> {
                later.awaitAll();
                return this;
            });
        }
        return context.getInvokeAction();
    }

    private @Nullable Reply answer(Route route, HttpRequestPacket request, Buffer content) {
        byte[] body = NO_BODY;
        if (request.getContentLength() > 0) {
            if (request.getContentLength() > Math.min(MOST_BODY_BYTES, route.mostBodyBytes())
                    || content.remaining() != request.getContentLength()
                    || StrictCodec.isInPieces(request)
                    || workers.isWaiting(route.pool())) {
                return null;
            }
            body = new byte[content.remaining()];
            int start = content.position();
            content.get(body);
            content.position(start);
        }
        if (!state.mayAnswer(route)) {
            return null;
        }
        try {
            Reply dropped = abandoned.refusal(route, request);
            return dropped != null ? dropped : route.answerFast(request, body, MOST_ANSWER_BYTES);
        } catch (RuntimeException fault) {
            // The resource handles the request, and reports the fault if it occurs again.
            log.warn(FAULT, fault);
            return null;
        }
    }
}
