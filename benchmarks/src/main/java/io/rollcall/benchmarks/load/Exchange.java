package io.rollcall.benchmarks.load;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A persistent connection with at most one request in progress. Anything unexpected in an answer is an error. Not
 * thread-safe.
 */
abstract sealed class Exchange permits HttpExchange, GrpcExchange {
    final SocketChannel channel;
    private @Nullable SelectionKey key;
    LoadRequest request = LoadRequest.NONE;
    long bodyLength;
    private long intendedNanos;

    Exchange(int port) throws IOException {
        channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false);
    }

    /** Registers the connection with a selector. {@code attachment} is attached to its key. */
    void register(Selector selector, Object attachment) throws IOException {
        key = channel.register(selector, SelectionKey.OP_READ, attachment);
    }

    SelectionKey key() {
        return Objects.requireNonNull(key, "registered before it is used");
    }

    /**
     * Sends a request.
     *
     * @param due when the request was due; latency counts from then
     */
    void begin(LoadRequest next, long due) throws IOException {
        request = next;
        intendedNanos = due;
        bodyLength = 0;
        send(next.bytes());
    }

    /** Sends the bytes of the next request. */
    abstract void send(byte[] request) throws IOException;

    /** Reads and writes what the connection is ready for. Returns true once the answer is complete. */
    abstract boolean advance() throws IOException;

    long intendedNanos() {
        return intendedNanos;
    }

    void close() throws IOException {
        channel.close();
    }
}
