package io.rollcall.server.platform.http.outgoing;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.tls.TlsFailure;
import io.rollcall.client.wire.LimitedBody;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends POST requests to nodes and Eureka servers, with limits of time and size. Never blocks or throws. */
public record PeerHttpClient(HttpClient http, Executor executor, Loop loop) {
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** Returns the settings of every such client: HTTP/1.1, no redirects, no proxy. */
    public static HttpClient.Builder settings(Executor executor) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                // The proxy of the JVM is meant for traffic that leaves the network.
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT)
                .executor(executor);
    }

    /** Returns a consumer that passes on only its first value. Thread-safe. */
    public static <T> Consumer<T> once(Consumer<T> whenDone) {
        AtomicBoolean done = new AtomicBoolean();
        return value -> {
            if (done.compareAndSet(false, true)) {
                whenDone.accept(value);
            }
        };
    }

    public sealed interface Result {}

    /** A complete answer, which any program may have given. */
    public record Answer(int status, HttpHeaders headers, PackedBody body) implements Result {
        public @Nullable String header(String name) {
            return headers.firstValue(name).orElse(null);
        }
    }

    /**
     * A request without an answer.
     *
     * @param tls why the TLS handshake failed; null if the failure is another one
     */
    public record Failure(String why, Cause cause, TlsFailure.@Nullable Cause tls) implements Result {}

    public enum Cause {
        /** The server accepted the connection, but its answer was not complete in time. */
        LATE,
        /** The connection was neither accepted nor refused in time, as when the host is off. */
        UNREACHABLE,
        /** The connection was refused, reset or closed, or another error ended the request at once. */
        CUT,
        /** The request did not leave this node. */
        UNSENT
    }

    /**
     * Sends a request.
     *
     * @param timeout the time until the last byte of the answer
     * @param whenDone called once, on the executor or the loop
     */
    public void send(
            URI to,
            Map<String, String> headers,
            byte[] body,
            Duration timeout,
            int maxBytes,
            Consumer<Result> whenDone) {
        Consumer<Result> once = once(whenDone);
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(to)
                    .POST(
                            body.length == 0
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofByteArray(body));
            headers.forEach(request::header);
            CompletableFuture<Received<byte[]>> exchange =
                    Received.from(http, request.build(), head -> new LimitedBody(head, maxBytes));
            // The time-out of HttpRequest covers only the head of the answer.
            Loop.Timer timer = loop.after(timeout, () -> {
                // Reported first, because the cancelled exchange would report another cause.
                once.accept(new Failure("no whole answer within " + timeout.toMillis() + " ms", Cause.LATE, null));
                exchange.cancel(true);
            });
            var unused = exchange.handleAsync(
                    (response, failure) -> {
                        timer.cancel();
                        once.accept(response == null ? failure(failure) : answer(response));
                        return null;
                    },
                    executor);
        } catch (IllegalArgumentException | RejectedExecutionException | SecurityException unsendable) {
            once.accept(new Failure("cannot be sent: " + unsendable.getMessage(), Cause.UNSENT, null));
        }
    }

    private static Answer answer(Received<byte[]> response) {
        HttpHeaders headers = response.headers();
        String encoding = headers.firstValue("Content-Encoding").orElse("");
        return new Answer(response.statusCode(), headers, new PackedBody(encoding, response.body()));
    }

    private static Failure failure(@Nullable Throwable failure) {
        SSLException tls = TlsFailure.find(failure);
        return new Failure(why(failure), cause(failure), tls == null ? null : TlsFailure.cause(tls));
    }

    static Cause cause(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof HttpConnectTimeoutException || cause instanceof NoRouteToHostException) {
                return Cause.UNREACHABLE;
            }
        }
        return Cause.CUT;
    }

    public static String why(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof HttpConnectTimeoutException) {
            return "cannot connect within " + CONNECT_TIMEOUT.toMillis()
                    + " ms: is its host up, and no firewall between?";
        }
        if (cause instanceof ConnectException) {
            return "cannot connect: does the node run, and is its address right?";
        }
        SSLException tls = TlsFailure.find(cause);
        if (tls != null) {
            return TlsFailure.explain(tls);
        }
        if (cause == null) {
            return "no answer";
        }
        String message = String.valueOf(cause.getMessage());
        if (message.startsWith("parsing HTTP")) {
            return "no answer in HTTP: is it the Raft port, or one for https?";
        }
        if (message.contains("received no bytes")) {
            return "no answer before it closed the connection: did it stop, or is it a port for https?";
        }
        return "no answer: " + (cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage());
    }
}
