package io.rollcall.server.platform.http.connections;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.glassfish.grizzly.http.io.NIOOutputStream;
import org.glassfish.grizzly.nio.NIOConnection;

/**
 * The body of an answer that is rendered while it is sent. The thread writes ahead of the client while the budget has
 * room, and otherwise waits for it. A client that reads nothing is disconnected.
 */
public final class PacedStream extends OutputStream {
    private static final int PIECE_BYTES = 65_536;
    private static final int MAX_AHEAD_BYTES = 16 << 20;

    private final NIOConnection connection;
    private final NIOOutputStream out;
    private final UnreadData unread;
    private final Duration patience;
    private final BooleanSupplier othersWait;

    /**
     * It changes the size of the connection's write queue, which the caller must restore.
     *
     * @param patience how long a client may read nothing, in whole seconds
     * @param othersWait whether other answers wait for the thread. The client then gets only 1 s
     */
    public PacedStream(NIOConnection connection, NIOOutputStream out, Duration patience, BooleanSupplier othersWait) {
        this.connection = connection;
        this.out = out;
        this.unread = ConnectionMemory.of(connection).unread();
        this.patience = patience;
        this.othersWait = othersWait;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        for (int done = 0; done < length; done += PIECE_BYTES) {
            awaitClient();
            // Grizzly would block on its own terms if it found the queue full after the write.
            connection.setMaxAsyncWriteQueueSize(Integer.MAX_VALUE);
            out.write(bytes, from + done, Math.min(PIECE_BYTES, length - done));
        }
    }

    private int queuedBytes() {
        return connection.getAsyncWriteQueue().spaceInBytes();
    }

    private void awaitClient() throws IOException {
        int queued = queuedBytes();
        if (queued < PIECE_BYTES || (queued < MAX_AHEAD_BYTES && unread.hasRoomToWriteAhead())) {
            return;
        }
        CountDownLatch read = new CountDownLatch(1);
        connection.setMaxAsyncWriteQueueSize(PIECE_BYTES);
        connection.notifyCanWrite(new WhenWritable(read::countDown));
        try {
            int stalledSeconds = 0;
            while (!read.await(1, TimeUnit.SECONDS)) {
                int before = queued;
                queued = queuedBytes();
                stalledSeconds = queued < before ? 0 : stalledSeconds + 1;
                if (stalledSeconds >= (othersWait.getAsBoolean() ? 1 : patience.toSeconds())) {
                    connection.terminateSilently();
                    throw new IOException("the client has read nothing for " + stalledSeconds + " s");
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server stops");
        }
    }
}
