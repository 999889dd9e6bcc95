package io.rollcall.benchmarks.day;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.tls.HttpsConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A program with one connection to a node, which it opens again if necessary. Only its loop may call it. */
final class Caller {
    private final EventLoop loop;
    private final Duration timeout;
    private final Supplier<HttpsConnection> connect;
    private final Supplier<Tally> tally;
    private @Nullable HttpsConnection connection;

    /** @param timeout the time for a whole answer, after which the caller closes its connection */
    Caller(EventLoop loop, Duration timeout, Supplier<HttpsConnection> connect, Supplier<Tally> tally) {
        this.loop = loop;
        this.timeout = timeout;
        this.connect = connect;
        this.tally = tally;
    }

    /** Completes with whether the answer has the expected status. Any other outcome counts as a fault. */
    CompletableFuture<Boolean> send(LoadRequest request) {
        if (connection != null && !connection.isOpen()) {
            tally.get().fault("the node has closed a connection");
            connection = null;
        }
        if (connection == null) {
            connection = connect.get();
        }
        long begin = System.nanoTime();
        Future<?> timer = loop.schedule(connection::close, timeout.toNanos(), TimeUnit.NANOSECONDS);
        return connection.ask(request.bytes()).handle((status, failure) -> {
            timer.cancel(false);
            long nanos = System.nanoTime() - begin;
            if (failure != null) {
                tally.get().fail(request.name(), nanos < timeout.toNanos() ? "no answer" : "no answer in time");
                hangUp();
                return false;
            }
            if (status == request.expected()) {
                tally.get().nanos(request.name()).recordValue(nanos);
            } else {
                tally.get().fail(request.name(), String.valueOf(status));
            }
            return status == request.expected();
        });
    }

    void hangUp() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
