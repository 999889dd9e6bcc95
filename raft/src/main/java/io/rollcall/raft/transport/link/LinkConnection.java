package io.rollcall.raft.transport.link;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Messages over one socket. One thread reads. Any thread may send: the one that holds the lock also writes the messages
 * of the others, so that many small messages need one write to the socket. Each message says how many bytes its sender
 * has read, so no thread of a caller writes to a member that does not read.
 */
final class LinkConnection implements Closeable {
    /** More than the largest message, a part of a snapshot. */
    static final int MAX_BODY = 16 << 20;

    /** Length of the body, kind, id, and the number of bytes that the sender has read. */
    static final int HEADER = 3 * Integer.BYTES + 1;

    /**
     * Unread bytes up to which the thread that sends also writes. They fit into the buffers of the operating system, so
     * the write cannot block.
     */
    private static final int MAX_DIRECT = 64 << 10;

    /** Unread bytes at which the connection ends, because the other side does not read. */
    private static final int MAX_UNREAD = 64 << 20;

    private static final int BUFFER = 32 << 10;

    private final Socket socket;
    private final Arrivals arrivals;
    private final DataInputStream in;
    private final OutputStream out;
    private final Executor writers;
    private final Queue<Message> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock writing = new ReentrantLock();
    /** Whether a thread of {@link #writers} has to write what waits. */
    private volatile boolean isHandedOver;

    // The numbers of bytes overflow. Only their differences count.
    private final AtomicInteger added = new AtomicInteger();
    /** Used by the thread that holds the lock, like the buffer. */
    private int written;
    /** What the other side has read. */
    private volatile int delivered;
    /** Bytes that this side has read. Changed only by the thread that reads. */
    private volatile int received;

    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

    /**
     * @param stream carries the messages
     * @param socket the socket below a TLS stream, or the stream itself. Closing a TLS stream would wait for its writer
     * @param writers runs writes that may block
     */
    LinkConnection(Socket stream, Socket socket, Executor writers) throws IOException {
        this.socket = socket;
        this.arrivals = new Arrivals(stream.getInputStream());
        this.in = new DataInputStream(new BufferedInputStream(arrivals, BUFFER));
        this.out = stream.getOutputStream();
        this.writers = writers;
    }

    /** Waits for the next message. */
    Message read() throws IOException {
        return read(kind -> {});
    }

    /** @param arriving gets the kind of the message at intervals while its body arrives slowly */
    Message read(IntConsumer arriving) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_BODY) {
            throw new IOException("a message has the impossible length " + length);
        }
        int kind = in.readByte();
        int id = in.readInt();
        delivered = in.readInt();
        arrivals.reportTo(() -> arriving.accept(kind));
        byte[] body = in.readNBytes(length);
        arrivals.reportTo(null);
        if (body.length < length) {
            throw new EOFException("the connection ended within a message");
        }
        int before = received;
        received = before + HEADER + length;
        return new Message(kind, id, body);
    }

    /** Takes a message for the next {@link #flush}. */
    void add(Message message) {
        waiting.add(message);
        if (added.addAndGet(size(message)) - delivered > MAX_UNREAD) {
            close();
        }
    }

    private static int size(Message message) {
        return HEADER + message.body().length;
    }

    /**
     * Writes all messages that wait, unless another thread is writing; that one then writes them. Never blocks. An error
     * closes the connection, which the reading thread notices.
     */
    void flush() {
        while (!isHandedOver && !waiting.isEmpty() && writing.tryLock()) {
            try {
                if (!write(MAX_DIRECT)) {
                    isHandedOver = true;
                    writers.execute(this::writeAll);
                }
            } catch (IOException | RejectedExecutionException ended) {
                end();
            } finally {
                writing.unlock();
            }
        }
    }

    /** Blocks while the other side does not read. */
    private void writeAll() {
        writing.lock();
        try {
            write(Integer.MAX_VALUE);
            isHandedOver = false;
        } catch (IOException broken) {
            end();
        } finally {
            writing.unlock();
        }
        // Another thread may have left its message to this one in the meantime.
        flush();
    }

    private void end() {
        close();
        waiting.clear();
        isHandedOver = false;
    }

    /** Returns false if the next message would exceed the number of unread bytes. */
    private boolean write(int maxUnread) throws IOException {
        for (Message next = waiting.peek(); next != null; next = waiting.peek()) {
            if (written + size(next) - delivered > maxUnread) {
                writeBuffer();
                return false;
            }
            waiting.remove();
            written += size(next);
            if (buffer.remaining() < HEADER) {
                writeBuffer();
            }
            buffer.putInt(next.body().length)
                    .put((byte) next.kind())
                    .putInt(next.id())
                    .putInt(received);
            if (buffer.remaining() >= next.body().length) {
                buffer.put(next.body());
            } else {
                writeBuffer();
                out.write(next.body());
            }
        }
        writeBuffer();
        return true;
    }

    private void writeBuffer() throws IOException {
        if (buffer.position() > 0) {
            int length = buffer.position();
            buffer.clear();
            out.write(buffer.array(), 0, length);
        }
    }

    /** Does not block, whatever other threads do with the connection. */
    @Override
    public void close() {
        closeQuietly(socket);
    }

    static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // Nothing is left to be closed.
        }
    }

    /** Reports the progress of a message that takes long to arrive. Used by the thread that reads the connection. */
    private static final class Arrivals extends FilterInputStream {
        /** Well below any election timeout. */
        private static final long INTERVAL_NANOS = Duration.ofMillis(40).toNanos();

        private @Nullable Runnable progress;
        private long reportedAt;

        Arrivals(InputStream socket) {
            super(socket);
        }

        /** Calls {@code listener} at intervals while bytes arrive; null ends the calls. */
        void reportTo(@Nullable Runnable listener) {
            progress = listener;
            if (listener != null) {
                reportedAt = LinkThreads.nanos();
            }
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = in.read(into, offset, length);
            Runnable listener = progress;
            if (read > 0 && listener != null && LinkThreads.nanos() - reportedAt >= INTERVAL_NANOS) {
                reportedAt = LinkThreads.nanos();
                listener.run();
            }
            return read;
        }
    }
}
