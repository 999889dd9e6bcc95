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
    long dueNanos;

    /** The connection that the same sender uses after this one. */
    Exchange next = this;

    Exchange(int port) throws IOException {
        channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false);
    }

    /** Registers the connection with a selector. This object is attached to its key. */
    void register(Selector selector) throws IOException {
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    SelectionKey key() {
        return Objects.requireNonNull(key, "registered before it is used");
    }

    /**
     * Sends a request.
     *
     * @param due when the request was due; latency counts from then
     */
    void begin(LoadRequest request, long due) throws IOException {
        this.request = request;
        dueNanos = due;
        bodyLength = 0;
        send(request.bytes());
    }

    /** Sends the bytes of the next request. */
    abstract void send(byte[] request) throws IOException;

    /** Reads and writes what the connection is ready for. Returns true once the answer is complete. */
    abstract boolean advance() throws IOException;

    void close() throws IOException {
        channel.close();
    }
}
