package io.rollcall.server.platform.http.outgoing;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.internal.net.BlockingHttp;
import io.rollcall.client.internal.net.OpenAnswer;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.net.WholeAnswer;
import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.Environment;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to nodes and Eureka servers, with limits of time and size. Never blocks or throws. */
public final class PeerHttpClient {
    private static final Logger log = LoggerFactory.getLogger(PeerHttpClient.class);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** The shortest time limit that callers set. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(2);

    private final BlockingHttp http;
    private final RequestLanes lanes;
    private final Loop loop;

    /**
     * Creates a client that ends with the environment.
     *
     * @param loop runs the timeouts
     */
    public PeerHttpClient(Environment environment, Loop loop, Optional<SSLContext> tls) {
        this.http = environment.http(loop, CONNECT_TIMEOUT, SHORTEST_TIMEOUT, tls);
        this.lanes = new RequestLanes(environment.threadPerTask("peer-request"));
        this.loop = loop;
    }

    public sealed interface Result {}

    /** A complete answer, which any program may have given. */
    public record Answer(int status, Map<String, String> headers, PackedBody body) implements Result {
        public @Nullable String header(String name) {
            return headers.get(name);
        }
    }

    public record Failed(HttpFailure failure) implements Result {}

    /** The timeouts for the answer's headers and for the whole answer. Both start with the call. */
    public record Timeouts(Duration head, Duration whole) {}

    /** Reads an answer on the thread of its request. */
    @FunctionalInterface
    public interface Reading<T> {
        T read(OpenAnswer answer) throws IOException, InterruptedException;
    }

    /**
     * Sends a request, and reads its whole answer.
     *
     * @param request called on the thread of the request, so that encoding and signing do not delay the caller
     * @param timeout the time until the last byte of the answer
     * @param whenDone called once, on any thread
     */
    public void send(
            URI to, Supplier<OutgoingRequest> request, Duration timeout, int maxBytes, Consumer<Result> whenDone) {
        new Call<>(
                        to,
                        request,
                        answer -> answer(answer.whole(maxBytes)),
                        whenDone,
                        failure -> whenDone.accept(new Failed(failure)))
                .start(new Timeouts(timeout, timeout));
    }

    /** Sends a request, and calls one of the two consumers once, on any thread. */
    public <T> void send(
            OutgoingRequest request,
            Timeouts timeouts,
            Reading<T> reading,
            Consumer<T> whenRead,
            Consumer<HttpFailure> whenFailed) {
        new Call<>(request.uri(), () -> request, reading, whenRead, whenFailed).start(timeouts);
    }

    private static Answer answer(WholeAnswer whole) {
        return new Answer(
                whole.status(),
                whole.head().headers(),
                new PackedBody(whole.head().header("Content-Encoding"), whole.body()));
    }

    private static HttpFailure local(@Nullable String why) {
        return new HttpFailure(HttpFailure.Cause.LOCAL, "cannot be sent: " + why);
    }

    private final class Call<T> {
        private final URI to;
        private final Supplier<OutgoingRequest> request;
        private final Reading<T> reading;
        private final Consumer<T> whenRead;
        private final Consumer<HttpFailure> whenFailed;
        private final FutureTask<?> task = new FutureTask<>(this::run, null);
        private final AtomicBoolean ended = new AtomicBoolean();
        private volatile Loop.Timer timer = () -> {};
        private volatile boolean hasHead;

        Call(
                URI to,
                Supplier<OutgoingRequest> request,
                Reading<T> reading,
                Consumer<T> whenRead,
                Consumer<HttpFailure> whenFailed) {
            this.to = to;
            this.request = request;
            this.reading = reading;
            this.whenRead = whenRead;
            this.whenFailed = whenFailed;
        }

        void start(Timeouts timeouts) {
            timer = loop.after(timeouts.head, () -> {
                if (hasHead) {
                    timer = loop.after(timeouts.whole.minus(timeouts.head), () -> expire(timeouts.whole));
                } else {
                    expire(timeouts.head);
                }
            });
            try {
                lanes.add(to, task);
            } catch (RejectedExecutionException stopped) {
                if (end()) {
                    whenFailed.accept(local("this node stops"));
                }
            }
        }

        private void run() {
            try {
                Runnable report = exchange();
                if (end()) {
                    report.run();
                }
            } catch (RuntimeException | Error fault) {
                // Log the exception here, because the FutureTask would swallow it.
                log.error("a request to {} failed on a fault of this server; please report it", to.getHost(), fault);
            }
        }

        private Runnable exchange() {
            OutgoingRequest prepared;
            try {
                prepared = request.get();
            } catch (IllegalArgumentException unsendable) {
                return () -> whenFailed.accept(local(unsendable.getMessage()));
            }

            try (OpenAnswer answer = http.open(prepared)) {
                hasHead = true;
                T result = reading.read(answer);
                return () -> whenRead.accept(result);
            } catch (IOException | InterruptedException | RuntimeException | Error failure) {
                return () -> whenFailed.accept(HttpFailure.of(failure));
            }
        }

        private void expire(Duration timeout) {
            if (end()) {
                boolean wasWaiting = lanes.withdraw(to, task);
                task.cancel(true);
                whenFailed.accept(
                        wasWaiting
                                ? local("too many requests wait for this server")
                                : new HttpFailure(
                                        HttpFailure.Cause.ANSWER_TIMEOUT,
                                        "no complete response within " + timeout.toMillis() + " ms"));
            }
        }

        /** Marks the call as ended, and cancels its timer. Returns false if the call had already ended. */
        private boolean end() {
            timer.cancel();
            return ended.compareAndSet(false, true);
        }
    }
}
