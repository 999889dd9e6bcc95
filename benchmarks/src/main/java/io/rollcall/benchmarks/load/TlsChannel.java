package io.rollcall.benchmarks.load;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;

/** The client's side of TLS on a non-blocking connection, for small requests. Not thread-safe. */
final class TlsChannel implements ByteChannel {
    private static final int BUFFER_BYTES = 64 << 10;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer toSend = ByteBuffer.allocate(BUFFER_BYTES);

    /** Blocks for the handshake. The socket must not have a selector yet. */
    TlsChannel(SocketChannel socket, SSLContext context) throws IOException {
        this.socket = socket;
        engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        socket.configureBlocking(true);
        engine.beginHandshake();
        ByteBuffer unused = ByteBuffer.allocate(BUFFER_BYTES);
        while (engine.getHandshakeStatus() != SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> write(ByteBuffer.allocate(0));
                default -> {
                    if (!unwrap(unused) && socket.read(received) < 0) {
                        throw new EOFException("the server closed the connection in the TLS handshake");
                    }
                }
            }
        }
        socket.configureBlocking(false);
    }

    /** Decrypts one record, and returns whether a complete one had arrived. */
    private boolean unwrap(ByteBuffer into) throws IOException {
        SSLEngineResult result = engine.unwrap(received.flip(), into);
        received.compact();
        return result.bytesConsumed() > 0;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (socket.read(received) < 0) {
            return -1;
        }
        int before = into.position();
        boolean hasMore = true;
        while (hasMore && received.position() > 0) {
            hasMore = unwrap(into);
        }
        return into.position() - before;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int taken = engine.wrap(from, toSend.clear()).bytesConsumed();
        socket.write(toSend.flip());
        if (toSend.hasRemaining()) {
            throw new IOException("the request does not fit into the socket's buffer");
        }
        return taken;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
