package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** The port on loopback to which the health checks connect. */
final class CheckedPort implements AutoCloseable {
    final int number = Ports.free();

    private @Nullable ServerSocketChannel listener;

    CheckedPort() {
        toggle();
    }

    void toggle() {
        try {
            if (listener == null) {
                listener = ServerSocketChannel.open().bind(Ports.loopback(number));
                listener.configureBlocking(false);
            } else {
                listener.close();
                listener = null;
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Empties the backlog, because a full one would fail the checks. */
    void acceptAll() {
        try {
            SocketChannel next;
            while (listener != null && (next = listener.accept()) != null) {
                next.close();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        if (listener != null) {
            toggle();
        }
        Ports.release(number);
    }
}
