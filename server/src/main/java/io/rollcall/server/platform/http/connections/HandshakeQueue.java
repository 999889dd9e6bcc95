package io.rollcall.server.platform.http.connections;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.jspecify.annotations.Nullable;

/**
 * Runs TLS handshakes on threads of their own. Otherwise, the threads that read all connections would answer no request
 * while many clients connect at once.
 */
final class HandshakeQueue extends BaseFilter {
    private final Executor threads;
    private final HandshakeFailures failures;

    HandshakeQueue(Executor threads, HandshakeFailures failures) {
        this.threads = threads;
        this.failures = failures;
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        Connection<?> connection = context.getConnection();
        if (!TlsFilter.isHandshake(connection, context.getMessage())) {
            return context.getInvokeAction();
        }
        Buffer received = context.getMessage();
        ConnectionMemory.of(connection).holdMore(ConnectionMemory.Use.TLS_INPUT, received.remaining());
        // Until it is resumed, Grizzly reads nothing more from this connection.
        context.suspend();
        Step step = new Step(context);
        connection.addCloseListener(step);
        try {
            threads.execute(step);
            return context.getSuspendAction();
        } catch (RejectedExecutionException full) {
            failures.report(connection, "too many other clients wait for their handshake");
            connection.terminateSilently();
            return context.getStopAction();
        }
    }

    /** A step of a handshake in the queue. It keeps nothing of a connection that is closed meanwhile. */
    private static final class Step implements Runnable, CloseListener<Closeable, CloseType> {
        private final AtomicReference<@Nullable FilterChainContext> waiting;

        Step(FilterChainContext context) {
            waiting = new AtomicReference<>(context);
        }

        @Override
        public void run() {
            FilterChainContext context = waiting.getAndSet(null);
            if (context != null) {
                context.getConnection().removeCloseListener(this);
                context.resume(context.getInvokeAction());
            }
        }

        @Override
        public void onClosed(Closeable closed, CloseType type) {
            waiting.set(null);
        }
    }
}
