package io.rollcall.server.platform.http.outgoing;

import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;

/** The answer to a request of this node. */
public record Received<T>(int statusCode, HttpHeaders headers, T body) {
    /**
     * Sends a request, and completes on a thread of the HTTP client. {@link HttpClient#sendAsync} alone completes on the
     * common pool, which any library may occupy. The JDK reports a failure only there, so the caller needs its own time
     * limit. Cancelling the result ends the request.
     */
    public static <T> CompletableFuture<Received<T>> from(
            HttpClient http, HttpRequest request, HttpResponse.BodyHandler<T> bodies) {
        CompletableFuture<Received<T>> received = new CompletableFuture<>();
        CompletableFuture<?> exchange = http.sendAsync(request, head -> {
            HttpResponse.BodySubscriber<T> subscriber = bodies.apply(head);
            var unused = subscriber
                    .getBody()
                    .thenAccept(body -> received.complete(new Received<>(head.statusCode(), head.headers(), body)));
            return subscriber;
        });
        var unusedFailure = exchange.whenComplete((response, failure) -> {
            if (failure != null) {
                received.completeExceptionally(failure);
            }
        });
        var unusedCancel = received.whenComplete((answer, failure) -> {
            if (received.isCancelled()) {
                exchange.cancel(true);
            }
        });
        return received;
    }
}
