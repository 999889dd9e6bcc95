package io.rollcall.server.platform.http.reply;

import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.PacedStream;
import io.rollcall.server.platform.http.connections.UnreadData;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.MappedList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.glassfish.grizzly.nio.NIOConnection;

/** Sends the replies that a node cannot hand to Grizzly at once without a copy for each client. */
record LargeReplies(ReplySender sender, Request request, Response response) {
    private NIOConnection connection() {
        return (NIOConnection) request.getRequest().getConnection();
    }

    private UnreadData unread() {
        return ConnectionMemory.of(connection()).unread();
    }

    /** Encrypts a body as the client reads it. Clients share the rest, and no thread waits. */
    void encrypt(Reply.Whole reply) {
        byte[] array = reply.array();
        ByteBuffer body = reply.body();
        new PacedWrite(
                        sender,
                        request,
                        response,
                        List.of(body.duplicate()).iterator(),
                        () -> array == null
                                ? unread().claim(connection(), body, 0)
                                : unread().claim(connection(), array, array.length))
                .begin();
    }

    /** Writes the pieces as the client reads them, or refuses the read. */
    void send(Reply.InPieces reply) {
        boolean hasBody = request.getMethod() != Method.HEAD;
        if (hasBody && !unread().hasRoomFor(reply.pieces(), reply.length())) {
            sender.send(request, response, Problem.overloaded(unread().refuse()).reply());
            return;
        }
        response.setStatus(HttpStatus.OK_200);
        reply.headers().forEach(response::setHeader);
        response.setContentLengthLong(reply.length());
        if (!hasBody) {
            ReplySender.finish(response);
            return;
        }
        ReplySender.enlargeSendBuffer(connection());
        new PacedWrite(
                        sender,
                        request,
                        response,
                        new MappedList<>(reply.pieces(), ByteBuffer::wrap).iterator(),
                        () -> unread().claimPieces(connection(), reply.pieces(), reply.length()))
                .begin();
    }

    /** Renders a reply while it is sent, on a thread that may wait for the client. Small reads use other threads. */
    void stream(Reply.Streamed reply) {
        if (refusedForRoom()) {
            return;
        }
        AtomicBoolean isTaken = new AtomicBoolean();
        Runnable refuse = () -> {
            if (isTaken.compareAndSet(false, true)) {
                ResponseTimeout.stop(response);
                sender.send(
                        request,
                        response,
                        Problem.overloaded("other large responses are under way")
                                .reply());
            }
        };
        ResponseTimeout.start(
                connection(),
                response,
                sender.tuning().threadWait().toSeconds(),
                late -> {
                    refuse.run();
                    return false;
                },
                sender.inFlight());
        try {
            sender.workers().executor(WorkerPool.STREAMS).execute(() -> {
                if (isTaken.compareAndSet(false, true) && response.isSuspended()) {
                    ResponseTimeout.stop(response);
                    write(reply);
                }
            });
        } catch (RejectedExecutionException full) {
            refuse.run();
        }
    }

    private boolean refusedForRoom() {
        if (unread().hasRoomFor(null)) {
            return false;
        }
        sender.send(request, response, Problem.overloaded(unread().refuse()).reply());
        return true;
    }

    private void write(Reply.Streamed reply) {
        if (refusedForRoom()) {
            return;
        }
        NIOConnection connection = connection();
        reply.headers().forEach(response::setHeader);
        Duration patience = sender.tuning().stalledClient();
        BooleanSupplier othersWait = () -> sender.workers().isWaiting(WorkerPool.STREAMS);
        try {
            reply.body().write(new PacedStream(connection, response.getNIOOutputStream(), patience, othersWait));
        } catch (IOException | RuntimeException failure) {
            sender.fail(request, response, failure);
            return;
        }
        sender.endOnceRead(connection, response);
    }
}
