package io.rollcall.server.platform.http.connections;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;

/** Moves the steps of a TLS handshake on an HTTP port into the {@link HandshakeQueue}. */
final class HandshakeFilter extends BaseFilter {
    /** Removes the waiting step of a connection from the queue. */
    private static final Attribute<Runnable> CANCEL =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.handshake-step");

    /** Room for the rest of a ClientHello, and for the alerts of a client that gives up. */
    private static final int LATE_BYTES = 1_024;

    private final HandshakeQueue queue;
    private final HandshakeFailures failures;

    HandshakeFilter(HandshakeQueue queue, HandshakeFailures failures) {
        this.queue = queue;
        this.failures = failures;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        Connection<?> connection = context.getConnection();
        Buffer received = context.getMessage();
        TlsFilter.Phase phase = TlsFilter.phase(connection, received);
        if (phase != TlsFilter.Phase.HELLO && phase != TlsFilter.Phase.HANDSHAKE) {
            return context.getInvokeAction();
        }
        ConnectionMemory.of(connection).holdMore(ConnectionMemory.Use.TLS_INPUT, received.remaining());
        ConnectionMemory.of(connection).setQueued(phase == TlsFilter.Phase.HELLO);
        // Until it is resumed, Grizzly reads nothing more from this connection.
        context.suspend();
        NextAction suspended = context.getSuspendAction();
        synchronized (connection) {
            if (connection.isOpen()) {
                CANCEL.set(
                        connection,
                        phase == TlsFilter.Phase.HELLO
                                ? queue.begin(connection.getPeerAddress(), () -> run(context, phase))
                                : queue.proceed(() -> run(context, phase)));
            }
        }
        return suspended;
    }

    private void run(FilterChainContext context, TlsFilter.Phase phase) {
        Connection<?> connection = context.getConnection();
        synchronized (connection) {
            CANCEL.remove(connection);
        }
        ConnectionMemory.of(connection).setQueued(false);
        if (phase == TlsFilter.Phase.HELLO && hasLeft(context)) {
            failures.report(
                    connection,
                    "it left before this node began the handshake. If many clients do, the node needs more CPU");
            connection.terminateSilently();
        } else {
            context.resume(context.getInvokeAction());
        }
    }

    /** Reads what has arrived during the wait, because only a read finds the end of the input. */
    private static boolean hasLeft(FilterChainContext context) {
        SocketChannel socket = (SocketChannel) ((NIOConnection) context.getConnection()).getChannel();
        ByteBuffer late = ByteBuffer.allocate(LATE_BYTES);
        try {
            for (int count = socket.read(late); count != 0; count = socket.read(late)) {
                if (count < 0) {
                    return true;
                }
            }
        } catch (IOException reset) {
            return true;
        }
        if (late.flip().hasRemaining()) {
            ConnectionMemory.of(context.getConnection()).holdMore(ConnectionMemory.Use.TLS_INPUT, late.remaining());
            MemoryManager<?> memory = context.getMemoryManager();
            context.setMessage(Buffers.appendBuffers(memory, context.getMessage(), Buffers.wrap(memory, late)));
        }
        return false;
    }

    @Override
    public NextAction handleClose(FilterChainContext context) {
        Runnable cancel = CANCEL.get(context.getConnection());
        if (cancel != null) {
            cancel.run();
        }
        return context.getInvokeAction();
    }
}
