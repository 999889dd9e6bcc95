package io.rollcall.server.platform.http.reply;

import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.PacedStream;
import io.rollcall.server.platform.http.connections.UnreadData;
import io.rollcall.server.platform.http.workers.WorkerPool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.glassfish.grizzly.WriteHandler;
import org.glassfish.grizzly.http.io.NIOOutputStream;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;

/** Sends the replies that a node cannot hand to Grizzly at once without a copy for each client. */
record LargeReplies(ReplySender sender, Request request, Response response) {
    /** One TLS record. */
    private static final int PIECE_BYTES = 16_384;

    private NIOConnection connection() {
        return (NIOConnection) request.getRequest().getConnection();
    }

    private UnreadData unread() {
        return ConnectionMemory.of(connection()).unread();
    }

    /** Encrypts a body piece by piece as the client reads it. Clients share the rest, and no thread waits. */
    void encrypt(Reply.Whole reply) {
        NIOConnection connection = connection();
        NIOOutputStream out = response.getNIOOutputStream();
        ByteBuffer body = reply.body().duplicate();
        byte[] array = reply.array();
        UnreadData.Claim claim =
                array == null ? unread().claim(connection, body, 0) : unread().claim(connection, array, array.length);
        connection.setMaxAsyncWriteQueueSize(1);
        new WriteHandler() {
            @Override
            public void onWritePossible() {
                try {
                    while (body.hasRemaining() && out.canWrite()) {
                        int length = Math.min(PIECE_BYTES, body.remaining());
                        out.write(Buffers.wrap(
                                MemoryManager.DEFAULT_MEMORY_MANAGER, body.slice(body.position(), length)));
                        body.position(body.position() + length);
                    }
                } catch (IOException gone) {
                    onError(gone);
                    return;
                }
                if (body.hasRemaining()) {
                    StalledClientCheck.begin(connection, response, sender);
                    out.notifyCanWrite(this);
                } else {
                    claim.release();
                    sender.endOnceRead(connection, response);
                }
            }

            @Override
            public void onError(Throwable gone) {
                claim.release();
                connection.terminateSilently();
                ReplySender.finish(response);
            }
        }.onWritePossible();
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
                        Problem.overloaded("other large answers are under way").reply());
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
