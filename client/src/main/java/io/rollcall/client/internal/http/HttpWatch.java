package io.rollcall.client.internal.http;

import io.rollcall.client.internal.net.AnswerHead;
import io.rollcall.client.internal.net.OpenAnswer;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.TooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One watch over HTTP. Its thread splits the bytes into events and decodes them. It reads only a few pieces ahead of
 * the loop, so a server that is faster than the client has to wait.
 */
public final class HttpWatch implements RegistryTransport.Stream {
    /** Largest event: a part of a snapshot, or a batch of changes. */
    static final long MAX_EVENT_BYTES = 16L << 20;

    private static final int PIECE_BYTES = 16 << 10;

    /** How many pieces of the body may be queued for the loop. */
    private static final int PREFETCHED_PIECES = 4;

    private static final long MAX_RETRY_AFTER_SECONDS = 3_600;

    private final Loop loop;
    private final long maxSnapshotBytes;
    private final FailureListener failures;
    private final Consumer<WatchSignal> signals;
    private final BiConsumer<String, HttpWatch> receipts;
    private final EventStream events;
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile @Nullable Future<?> exchange;
    private volatile Loop.Timer headTimer = () -> {};
    /** Size of the current snapshot. Used only by the thread that reads, like {@link #emitted}. */
    private long snapshotBytes;

    private boolean emitted;

    /** Creates a watch. It calls {@code receipts} to send the receipt of a drain back to the server. */
    public HttpWatch(
            Loop loop,
            long maxSnapshotBytes,
            FailureListener failures,
            Consumer<WatchSignal> signals,
            BiConsumer<String, HttpWatch> receipts) {
        this.loop = loop;
        this.maxSnapshotBytes = maxSnapshotBytes;
        this.failures = failures;
        this.signals = signals;
        this.receipts = receipts;
        this.events = new EventStream(Math.min(MAX_EVENT_BYTES, maxSnapshotBytes), new Decoder());
    }

    /**
     * Sends the request on the executor.
     *
     * @param request blocks until the head of the answer; {@link #close} interrupts it
     */
    void start(Callable<OpenAnswer> request, Executor executor, Duration headTimeout) {
        FutureTask<?> running = new FutureTask<>(() -> send(request), null);
        exchange = running;
        // The timer repeats, because a full heap may have no room for the signal.
        headTimer = loop.every(
                headTimeout, () -> end(new WatchSignal.Broken("no response within " + headTimeout.toMillis() + " ms")));
        try {
            executor.execute(running);
        } catch (RejectedExecutionException closed) {
            fail(closed);
        }
    }

    private void send(Callable<OpenAnswer> request) {
        try (OpenAnswer answer = request.call()) {
            AnswerHead head = answer.head();
            if (!isEventStream(head)) {
                end(new WatchSignal.Refused(head.status(), retryAfter(head)));
                return;
            }
            emit(new WatchSignal.Opened());
            headTimer.cancel();
            read(answer.body());
            end(new WatchSignal.Broken("the server closed the stream"));
        } catch (Exception | Error failure) {
            fail(failure);
        }
    }

    @Override
    public void close() {
        end(null);
    }

    void end(@Nullable WatchSignal last) {
        if (ended.compareAndSet(false, true) && last != null) {
            signals.accept(last);
        }
        headTimer.cancel();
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

    private static boolean isEventStream(AnswerHead head) {
        String encoding = head.header("Content-Encoding");
        return head.status() == 200
                && head.isEventStream()
                && (encoding.isEmpty() || encoding.equalsIgnoreCase("identity"));
    }

    private static @Nullable Duration retryAfter(AnswerHead head) {
        String value = head.header("Retry-After");
        return value.matches("\\d{1,9}")
                ? Duration.ofSeconds(Math.min(Long.parseLong(value), MAX_RETRY_AFTER_SECONDS))
                : null;
    }

    /** Blocks until the body or the watch ends. */
    public void read(InputStream body) throws IOException, InterruptedException {
        Semaphore room = new Semaphore(PREFETCHED_PIECES);
        byte[] piece = new byte[PIECE_BYTES];
        while (!ended.get()) {
            room.acquire();
            int length = body.read(piece);
            if (length < 0) {
                return;
            }
            decode(ByteBuffer.wrap(piece, 0, length));
            // This task runs after the loop has processed the signals of this piece.
            loop.execute(room::release);
        }
    }

    /** Decodes the next piece of the body, and emits a signal for each event that is now complete. */
    public void decode(ByteBuffer piece) {
        emitted = false;
        try {
            events.feed(piece);
        } catch (IOException | MalformedDocumentException | InvalidInstanceException broken) {
            end(new WatchSignal.Unreadable(HttpTransport.messageOf(broken)));
        }
        if (!emitted) {
            emit(new WatchSignal.Heard());
        }
    }

    private void fail(Throwable failure) {
        if (!ended.get()) {
            end(new WatchSignal.Broken(failures.failed(HttpFailure.of(failure))));
        }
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
                case "standing" -> emit(new WatchSignal.StandingChanged(RollcallJson.readStanding(data)));
                case "unconfirmed" -> emit(RollcallJson.readUnconfirmed(data));
                case "confirm" -> {
                    String receipt = RollcallJson.readReceipt(data);
                    emit(new WatchSignal.ConfirmationWanted(() -> receipts.accept(receipt, HttpWatch.this)));
                }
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
