package io.rollcall.client.internal.http;

import io.rollcall.client.RegistryTransport;
import io.rollcall.client.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.TooLargeException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One watch over HTTP. Bytes are split into events and decoded on the network's threads as they arrive. A few pieces are
 * requested in advance, and each further one only after the loop has processed a previous one, so a server that is
 * faster than the client has to wait.
 */
public final class HttpWatch
        implements RegistryTransport.Stream, HttpResponse.BodyHandler<Void>, HttpResponse.BodySubscriber<Void> {
    /** Largest event: a part of a snapshot, or a batch of changes. */
    static final long MAX_EVENT_BYTES = 16L << 20;

    /** Number of pieces, of about 16 KiB each, between the connection and the loop. */
    private static final int PREFETCHED_PIECES = 4;

    private static final long MAX_RETRY_AFTER_SECONDS = 3_600;

    private final Loop loop;
    private final Executor executor;
    private final long maxSnapshotBytes;
    private final FailureListener failures;
    private final Consumer<WatchSignal> signals;
    private final EventStream events;
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile Flow.@Nullable Subscription subscription;
    private volatile @Nullable Future<?> exchange;
    private volatile Loop.Timer headTimer = () -> {};
    /** Size of the current snapshot. Used only by the thread that delivers bytes, like {@link #emitted}. */
    private long snapshotBytes;

    private boolean emitted;
    /** Whether an event was lost. No later event may follow, even if a full heap has no room for the last signal. */
    private boolean damaged;

    public HttpWatch(
            Loop loop,
            Executor executor,
            long maxSnapshotBytes,
            FailureListener failures,
            Consumer<WatchSignal> signals) {
        this.loop = loop;
        this.executor = executor;
        this.maxSnapshotBytes = maxSnapshotBytes;
        this.failures = failures;
        this.signals = signals;
        this.events = new EventStream(Math.min(MAX_EVENT_BYTES, maxSnapshotBytes), new Decoder());
    }

    /**
     * Sends the request on the executor.
     *
     * @param request blocks until the head of the answer; {@link #close} interrupts it
     */
    void start(Callable<?> request, Duration headTimeout) {
        FutureTask<?> running = new FutureTask<>(() -> send(request), null);
        exchange = running;
        // The timer repeats, because a full heap may have no room for the signal.
        headTimer = loop.every(
                headTimeout, () -> end(new WatchSignal.Broken("no answer within " + headTimeout.toMillis() + " ms")));
        try {
            executor.execute(running);
        } catch (RejectedExecutionException closed) {
            onError(closed);
        }
    }

    private void send(Callable<?> request) {
        try {
            request.call();
        } catch (Exception | Error failure) {
            onError(failure);
        }
    }

    @Override
    public void close() {
        end(null);
    }

    private void end(@Nullable WatchSignal last) {
        if (ended.compareAndSet(false, true) && last != null) {
            signals.accept(last);
        }
        cancelExchange();
    }

    private void cancelExchange() {
        headTimer.cancel();
        Flow.Subscription bytes = subscription;
        if (bytes != null) {
            bytes.cancel();
        }
        Future<?> request = exchange;
        if (request != null) {
            request.cancel(true);
        }
    }

    private void emit(WatchSignal signal) {
        emitted = true;
        if (!ended.get()) {
            signals.accept(signal);
        }
    }

    @Override
    public HttpResponse.BodySubscriber<Void> apply(HttpResponse.ResponseInfo head) {
        String type = head.headers().firstValue("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        String encoding = head.headers().firstValue("Content-Encoding").orElse("identity");
        if (head.statusCode() == 200 && type.startsWith("text/event-stream") && encoding.equalsIgnoreCase("identity")) {
            emit(new WatchSignal.Opened());
            headTimer.cancel();
        } else {
            end(new WatchSignal.Refused(head.statusCode(), retryAfter(head)));
        }
        return this;
    }

    private static @Nullable Duration retryAfter(HttpResponse.ResponseInfo head) {
        String value = head.headers().firstValue("Retry-After").orElse("").trim();
        return value.matches("\\d{1,9}")
                ? Duration.ofSeconds(Math.min(Long.parseLong(value), MAX_RETRY_AFTER_SECONDS))
                : null;
    }

    @Override
    public CompletionStage<Void> getBody() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        if (ended.get()) {
            // Refused or closed: cancel, because the body is not needed.
            given.cancel();
        } else {
            given.request(PREFETCHED_PIECES);
        }
    }

    @Override
    public void onNext(List<ByteBuffer> piece) {
        if (ended.get() || damaged) {
            return;
        }
        emitted = false;
        try {
            for (ByteBuffer bytes : piece) {
                events.feed(bytes);
            }
        } catch (IOException | MalformedDocumentException | InvalidInstanceException broken) {
            end(new WatchSignal.Unreadable(HttpTransport.messageOf(broken)));
            return;
        } catch (RuntimeException | Error failure) {
            damaged = true;
            onError(failure);
            return;
        }
        if (!emitted) {
            emit(new WatchSignal.Heard());
        }
        // Runs after the signals above, so the loop has processed them by then.
        loop.execute(this::requestMore);
    }

    private void requestMore() {
        Flow.Subscription bytes = subscription;
        if (bytes != null && !ended.get()) {
            // On another thread: a request may deliver bytes at once, and the loop must not decode them.
            executor.execute(() -> bytes.request(1));
        }
    }

    @Override
    public void onError(Throwable failure) {
        end(new WatchSignal.Broken(failures.failed(HttpFailure.of(failure))));
    }

    @Override
    public void onComplete() {
        end(new WatchSignal.Broken("the server closed the stream"));
    }

    /** Converts events to signals. Unknown types are skipped. */
    private final class Decoder implements EventStream.Sink {
        @Override
        public void event(String type, byte[] data, @Nullable String id) throws IOException {
            switch (type) {
                case "snapshot" -> {
                    WatchSignal.Snapshot part = RollcallJson.readSnapshot(data, id);
                    snapshotBytes += data.length;
                    if (snapshotBytes > maxSnapshotBytes) {
                        throw new TooLargeException("the snapshot", maxSnapshotBytes);
                    }
                    if (part.complete()) {
                        snapshotBytes = 0;
                    }
                    emit(part);
                }
                case "changes" -> emit(RollcallJson.readChanges(data, id));
                case "registry" -> emit(RollcallJson.readOverview(data));
                case "bye" -> emit(new WatchSignal.Bye(RollcallJson.readWhy(data)));
                default -> {
                    // Newer servers may send other types.
                }
            }
        }

        @Override
        public void comment() {
            emit(new WatchSignal.Beat());
        }
    }
}
