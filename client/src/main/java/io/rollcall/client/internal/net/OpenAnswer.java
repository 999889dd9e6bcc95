package io.rollcall.client.internal.net;

import java.io.IOException;
import java.io.InputStream;

/** An HTTP answer whose body is still to be read. It occupies its connection until it is closed. Not thread-safe. */
public final class OpenAnswer implements AutoCloseable {
    private final AnswerHead head;
    private final AnswerBody body;
    private final ServerConnection connection;
    private final IdleConnections idle;
    private boolean closed;

    OpenAnswer(AnswerHead head, ServerConnection connection, IdleConnections idle) throws IOException {
        this.head = head;
        this.body = new AnswerBody(head, connection.input());
        this.connection = connection;
        this.idle = idle;
    }

    public AnswerHead head() {
        return head;
    }

    /** Returns the body as a stream, without a limit on its size. */
    public InputStream body() {
        return body;
    }

    /** Reads the body, or throws {@link io.rollcall.client.wire.TooLargeException}. */
    public WholeAnswer whole(long maxBytes) throws IOException {
        return new WholeAnswer(head, body.readAll(maxBytes));
    }

    /** Never blocks. The connection stays open for another request only if the whole body was read. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (body.isComplete() && head.keepsConnection()) {
            idle.add(connection);
        } else {
            connection.close();
            // An interrupt is the normal end of a watch. For any other answer, it means that the time is up.
            if (Thread.currentThread().isInterrupted() && !head.isEventStream()) {
                connection.demote();
            }
        }
    }
}
