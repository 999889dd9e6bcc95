package io.rollcall.server.platform.http.connections;

import java.util.ArrayList;
import java.util.List;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.asyncqueue.MessageCloner;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.memory.BufferArray;
import org.glassfish.grizzly.memory.CompositeBuffer;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;

/**
 * Counts a write as {@link UnreadData} while it waits in Grizzly's queue. Grizzly calls the cloner of a write only if
 * the kernel does not take all of it at once, so other writes cost nothing.
 */
final class QueuedWrite implements MessageCloner<Buffer>, CompletionHandler<Object> {
    private final ConnectionMemory memory;
    private final @Nullable MessageCloner<Buffer> cloner;
    private final @Nullable CompletionHandler<Object> handler;

    /** Grizzly's queue publishes it to the thread that completes the write. */
    private UnreadData.@Nullable Claim claim;

    /** Null once Grizzly may use the buffer for another write. Published like {@link #claim}. */
    private @Nullable Object message;

    private QueuedWrite(
            ConnectionMemory memory,
            Object message,
            @Nullable MessageCloner<Buffer> cloner,
            @Nullable CompletionHandler<Object> handler) {
        this.memory = memory;
        this.message = message;
        this.cloner = cloner;
        this.handler = handler;
    }

    @SuppressWarnings("unchecked") // Grizzly declares raw types
    static void observe(ConnectionMemory memory, FilterChainContext context) {
        FilterChainContext.TransportContext write = context.getTransportContext();
        QueuedWrite observer =
                new QueuedWrite(memory, context.getMessage(), write.getMessageCloner(), write.getCompletionHandler());
        write.setMessageCloner(observer);
        write.setCompletionHandler(observer);
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Buffer clone(Connection connection, Buffer rest) {
        Buffer queued = cloner == null ? rest : cloner.clone(connection, rest);
        message = queued;
        memory.unsentWrites.incrementAndGet();
        claim = memory.unread().claim((NIOConnection) connection, arrays(queued));
        return queued;
    }

    private static List<byte[]> arrays(Buffer queued) {
        List<byte[]> arrays = new ArrayList<>();
        BufferArray parts = queued.toBufferArray();
        for (int i = 0; i < parts.size(); i++) {
            Buffer part = parts.getArray()[i];
            if (part.hasArray()) {
                arrays.add(part.array());
            }
        }
        parts.restore();
        parts.recycle();
        return arrays;
    }

    @Override
    public void updated(Object result) {
        if (claim != null) {
            claim.progress();
        }
        if (handler != null) {
            handler.updated(result);
        }
    }

    @Override
    public void completed(Object result) {
        if (claim != null) {
            memory.unsentWrites.decrementAndGet();
        }
        release();
        if (handler != null) {
            handler.completed(result);
        }
    }

    @Override
    public void failed(Throwable failure) {
        // Grizzly empties a buffer only after a complete write. The response of a closed connection still refers to it,
        // and stays in Grizzly's time-out queues for a second or two.
        if (message instanceof CompositeBuffer unsent) {
            unsent.removeAll();
        }
        release();
        if (handler != null) {
            handler.failed(failure);
        }
    }

    @Override
    public void cancelled() {
        release();
        if (handler != null) {
            handler.cancelled();
        }
    }

    private void release() {
        message = null;
        if (claim != null) {
            claim.progress();
            claim.release();
        }
    }
}
