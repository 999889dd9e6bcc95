package io.rollcall.server.platform.http.reply;

import io.rollcall.server.platform.http.workers.WorkerPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;

/** A suspended request that waits for its {@link Reply.Held}. */
public final class HeldRequest {

    private final ReplySender sender;
    private final Request request;
    private final Response response;
    private final Reply.Held held;
    private final Connection<?> connection;

    public HeldRequest(ReplySender sender, Request request, Response response, Reply.Held held) {
        this.sender = sender;
        this.request = request;
        this.response = response;
        this.held = held;
        this.connection = request.getRequest().getConnection();
    }

    public void begin() {
        CompletableFuture<Void> unused = held.until().thenRun(() -> {
            try {
                sender.workers().executor(WorkerPool.LONG_POLLS).execute(this::answer);
            } catch (RejectedExecutionException full) {
                connection.closeSilently();
            }
        });
    }

    private void answer() {
        if (!connection.isOpen()) {
            return;
        }
        try {
            sender.send(request, response, held.then().get());
        } catch (RuntimeException failure) {
            sender.fail(request, response, failure);
        }
    }
}
