package io.rollcall.server.platform.http;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.jersey.JerseyHandler;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * A resource that completes its answers when the test says so. Each answer contains a text, the thread that created
 * it, the thread that wrote it, and the request's body.
 */
@Path("slow/{name}")
public final class SlowResource {
    /** The number of answers whose writing has begun. */
    final AtomicInteger written = new AtomicInteger();

    private final Executor later;
    private final Map<String, CompletableFuture<String>> outcomes = new ConcurrentHashMap<>();
    private final Map<String, AsyncResponse> suspended = new ConcurrentHashMap<>();
    private final Map<String, Request> put = new ConcurrentHashMap<>();
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();

    SlowResource(Executor later) {
        this.later = later;
    }

    /** Blocks all threads that write late answers. */
    void occupyWriters(CountDownLatch until) {
        for (int i = 0; i < 10; i++) {
            later.execute(() -> {
                try {
                    until.await();
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    /** Whether a thread that called this resource is still in Jersey, where it would write a complete answer itself. */
    boolean isCalled() {
        return callers.stream()
                .flatMap(caller -> Stream.of(caller.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().equals(JerseyHandler.class.getName()));
    }

    CompletableFuture<String> outcome(String name) {
        return outcomes.computeIfAbsent(name, unknown -> new CompletableFuture<>());
    }

    /** The number of requests so far. */
    int asked() {
        return outcomes.size();
    }

    @GET
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS)
    public CompletionStage<Response> get(@PathParam("name") String name) {
        return answer(name, "");
    }

    @PUT
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> put(@PathParam("name") String name, @Context Request request) {
        put.put(name, request);
        return answer(name, request.getMethod() + "");
    }

    /** Does not choose the thread that creates the answer. */
    @DELETE
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, immediate = true)
    public CompletionStage<Response> delete(@PathParam("name") String name) {
        callers.add(Thread.currentThread());
        return outcome(name).thenApply(words -> answerTo(words, ""));
    }

    /** The time-out for the answer to a PUT that waits. */
    Duration patience(String name) {
        var waiting = Objects.requireNonNull(put.get(name)).getResponse().getSuspendContext();
        return Duration.ofMillis(waiting.getTimeout(TimeUnit.MILLISECONDS));
    }

    @POST
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> post(@PathParam("name") String name, byte[] body) {
        return answer(name, new String(body, StandardCharsets.UTF_8));
    }

    /** Has a time-out that passes at once. */
    @PUT
    @Path("brief")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, immediate = true)
    public void putWithin(@PathParam("name") String name, @Suspended AsyncResponse answer) {
        suspended.put(name, answer);
        answer.setTimeout(1, TimeUnit.MILLISECONDS);
    }

    @POST
    @Path("brief")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public void postWithin(@PathParam("name") String name, @Suspended AsyncResponse answer, byte[] body) {
        putWithin(name, answer);
    }

    AsyncResponse suspended(String name) {
        return Objects.requireNonNull(suspended.get(name));
    }

    /** Creates the answer on this thread if the text is known, and otherwise on a thread for late answers. */
    private CompletionStage<Response> answer(String name, String body) {
        callers.add(Thread.currentThread());
        CompletableFuture<String> outcome = outcome(name);
        return outcome.isDone()
                ? outcome.thenApply(words -> answerTo(words, body))
                : outcome.thenApplyAsync(words -> answerTo(words, body), later);
    }

    private Response answerTo(String words, String body) {
        String made = Thread.currentThread().getName();
        @SuppressWarnings("InputStreamSlowMultibyteRead")
        InputStream whenWritten = new InputStream() {
            private @Nullable InputStream text;

            @Override
            public int read() throws IOException {
                if (text == null) {
                    written.incrementAndGet();
                    String writer = Thread.currentThread().getName();
                    text = new ByteArrayInputStream(
                            String.join(" ", words, made, writer, body).getBytes(StandardCharsets.UTF_8));
                }
                return text.read();
            }
        };
        return Response.ok(whenWritten).type("text/plain").build();
    }
}
