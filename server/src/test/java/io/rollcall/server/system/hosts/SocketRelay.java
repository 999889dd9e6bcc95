package io.rollcall.server.system.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.function.Supplier;

/** Forwards connections between TCP and Unix sockets, in either direction. */
final class SocketRelay implements AutoCloseable {
    private interface SocketTask {
        void run() throws IOException;
    }

    private final ServerSocketChannel listener;

    private SocketRelay(ServerSocketChannel listener) {
        this.listener = listener;
    }

    /** Listens at an address. For each accepted connection, it calls {@code target} to get the destination. */
    static SocketRelay start(SocketAddress address, Supplier<SocketAddress> target) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open(
                        address instanceof InetSocketAddress
                                ? StandardProtocolFamily.INET
                                : StandardProtocolFamily.UNIX)
                .bind(address);
        inBackground(() -> {
            while (listener.isOpen()) {
                SocketChannel caller = listener.accept();
                inBackground(() -> forward(caller, target.get()));
            }
        });
        return new SocketRelay(listener);
    }

    private static void forward(SocketChannel caller, SocketAddress target) throws IOException {
        try (caller;
                SocketChannel server = SocketChannel.open(target)) {
            inBackground(() -> copy(caller, server));
            copy(server, caller);
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) throws IOException {
        try (to) {
            if (to.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                to.setOption(StandardSocketOptions.TCP_NODELAY, true);
            }
            ByteBuffer buffer = ByteBuffer.allocate(16_384);
            while (from.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
            }
        }
    }

    private static void inBackground(SocketTask task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException ended) {
                        // The task has closed its sockets, so the caller sees the failure.
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
