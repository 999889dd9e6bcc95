package io.rollcall.server.protocol.v1;

import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.UnreadData;
import io.rollcall.server.platform.http.connections.WhenWritable;
import io.rollcall.server.registry.watch.WatchHub;
import io.rollcall.server.registry.watch.WatchRequest;
import io.rollcall.server.registry.watch.Watcher;
import io.rollcall.server.registry.watch.WatcherConnection;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.http.io.NIOOutputStream;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection of a watcher. It costs no thread, also if the watcher reads slowly. */
final class WatchConnection implements WatcherConnection, CloseListener<Closeable, CloseType> {
    private static final Logger log = LoggerFactory.getLogger(WatchConnection.class);

    /** Unread bytes above which a watcher counts as slow. */
    private static final int MAX_UNREAD_BYTES = 65_536;

    private static final int MAX_SEND_BUFFER = 131_072;

    /** One TLS record. Data up to this size never waits for room in the heap budget. */
    private static final int SMALL_BYTES = 16_000;

    private final WatchHub hub;
    private final Executor longPolls;
    private final Response response;
    private final NIOConnection connection;
    private final NIOOutputStream out;
    private final UnreadData unread;
    private final int pieceBytes;
    private volatile @Nullable Watcher watcher;

    WatchConnection(WatchHub hub, Executor longPolls, Response response, NIOConnection connection) {
        this.hub = hub;
        this.longPolls = longPolls;
        this.response = response;
        this.connection = connection;
        this.out = response.getNIOOutputStream();
        this.unread = ConnectionMemory.of(connection).unread();
        // Watchers share plain frames, but each needs its own encrypted copy.
        boolean isSecure = response.getRequest().isSecure();
        this.pieceBytes = isSecure ? SMALL_BYTES : Integer.MAX_VALUE;
        connection.setMaxAsyncWriteQueueSize(isSecure ? SMALL_BYTES / 2 : MAX_UNREAD_BYTES);
    }

    /** Starts the watch. It may have ended when this method returns. */
    void watch(WatchRequest asked) {
        limitSendBuffer();
        connection.addCloseListener(this);
        Watcher started = hub.watch(asked, this);
        watcher = started;
        if (!connection.isOpen()) {
            // The connection may have been closed before the field was set.
            hub.gone(started);
        }
    }

    /** Grizzly only enlarges the buffer. On loopback, as behind a proxy, the kernel gives each socket megabytes. */
    private void limitSendBuffer() {
        try {
            Socket socket = ((SocketChannel) connection.getChannel()).socket();
            socket.setSendBufferSize(Math.min(socket.getSendBufferSize(), MAX_SEND_BUFFER));
        } catch (SocketException gone) {
            log.debug("a watcher is gone", gone);
        }
    }

    @Override
    public void onClosed(Closeable closed, CloseType type) {
        Watcher current = watcher;
        if (current != null) {
            hub.gone(current);
        }
    }

    @Override
    public boolean canWrite() {
        return !connection.isOpen() || out.canWrite();
    }

    @Override
    public void write(byte[] bytes) {
        if (!connection.isOpen()) {
            return;
        }
        try {
            out.write(Buffers.wrap(MemoryManager.DEFAULT_MEMORY_MANAGER, bytes));
            out.flush();
        } catch (IOException gone) {
            log.debug("a watcher is gone", gone);
            connection.closeSilently();
        }
    }

    @Override
    public int pieceBytes() {
        return pieceBytes;
    }

    @Override
    public boolean hasRoomFor(byte[] frame) {
        return frame.length <= SMALL_BYTES || unread.hasRoomFor(frame);
    }

    @Override
    public Runnable keep(Object data, long bytes) {
        // A watcher that only waits for room must not look like one that does not read.
        return bytes <= SMALL_BYTES && !(data instanceof byte[])
                ? () -> {}
                : unread.claim(connection, data, bytes)::release;
    }

    @Override
    public void whenWritable(Runnable task) {
        out.notifyCanWrite(new WhenWritable(task));
    }

    @Override
    public boolean isDrained() {
        return !connection.isOpen() || connection.getAsyncWriteQueue().spaceInBytes() == 0;
    }

    @Override
    public void finish() {
        connection.removeCloseListener(this);
        try {
            // resume() can start the next request on the connection, which must not run on the thread that
            // notifies watchers.
            longPolls.execute(() -> {
                if (response.isSuspended()) {
                    response.resume();
                }
            });
        } catch (RejectedExecutionException full) {
            connection.closeSilently();
        }
    }

    @Override
    public void abort() {
        // A graceful close would keep the queued data until the client has read it.
        connection.terminateSilently();
    }
}
