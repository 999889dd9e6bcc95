package io.rollcall.server.platform.http.outgoing;

import io.rollcall.client.internal.http.HttpFailure;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.LimitedBody;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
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

    public record Failed(HttpFailure failure) implements Result {}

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
                once.accept(new Failed(new HttpFailure(
                        HttpFailure.Cause.ANSWER_TIMEOUT, "no whole answer within " + timeout.toMillis() + " ms")));
                exchange.cancel(true);
            });
            var unused = exchange.handleAsync(
                    (response, failure) -> {
                        timer.cancel();
                        once.accept(response == null ? new Failed(HttpFailure.of(failure)) : answer(response));
                        return null;
                    },
                    executor);
        } catch (IllegalArgumentException | RejectedExecutionException | SecurityException unsendable) {
            once.accept(
                    new Failed(new HttpFailure(HttpFailure.Cause.LOCAL, "cannot be sent: " + unsendable.getMessage())));
        }
    }

    private static Answer answer(Received<byte[]> response) {
        HttpHeaders headers = response.headers();
        String encoding = headers.firstValue("Content-Encoding").orElse("");
        return new Answer(response.statusCode(), headers, new PackedBody(encoding, response.body()));
    }
}
