package io.rollcall.server.registry.watch;

/** The connection to a watcher. Only the hub's thread calls it, and no method may block. */
public interface WatcherConnection {
    /** Whether the connection accepts data now. It limits how many bytes may be in flight. */
    boolean canWrite();

    /** Sends {@code bytes}, which must not change afterwards. Allowed only after {@link #canWrite} returned true. */
    void write(byte[] bytes);

    /** The maximum size of one write. A connection that copies its data takes small pieces. */
    default int pieceBytes() {
        return Integer.MAX_VALUE;
    }

    /** Whether the heap budget lets the watcher begin this frame. */
    default boolean hasRoomFor(byte[] frame) {
        return true;
    }

    /** Counts data that waits for the watcher in the heap budget, until the returned task runs. */
    default Runnable keep(Object data, long bytes) {
        return () -> {};
    }

    /** Runs {@code task} on any thread once {@link #canWrite} is true or the connection is closed. */
    void whenWritable(Runnable task);

    /** Whether all written data has left this process. */
    boolean isDrained();

    /** Completes the response; the connection can be reused. */
    void finish();

    /** Closes the connection at once and discards pending data. */
    void abort();
}
