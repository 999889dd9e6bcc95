package io.rollcall.benchmarks.day;

import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.benchmarks.tls.HttpsConnection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A program with one connection to a node, which it opens again if necessary. Only its loop may call it. */
final class Caller {
    private final Supplier<HttpsConnection> connect;
    private final Supplier<Tally> tally;
    private @Nullable HttpsConnection connection;

    Caller(Supplier<HttpsConnection> connect, Supplier<Tally> tally) {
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
        return connection.ask(request.bytes()).handle((status, failure) -> {
            if (failure != null) {
                tally.get().fault(request.name() + " got no answer");
                hangUp();
                return false;
            }
            if (status != request.expected()) {
                tally.get().fault(request.name() + " got " + status);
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
