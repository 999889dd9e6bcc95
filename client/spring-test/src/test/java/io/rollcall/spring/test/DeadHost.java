package io.rollcall.spring.test;

import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** A loopback port at which each connect times out, because its accept queue is full. */
final class DeadHost implements AutoCloseable {
    private final ServerSocket server = new ServerSocket();
    private final List<Socket> queued = new ArrayList<>();

    DeadHost(int port) throws IOException {
        server.bind(Ports.loopback(port), 1);
        while (connects()) {
            if (queued.size() > 200) {
                close();
                throw new IOException("this system does not limit the accept queue");
            }
        }
    }

    private boolean connects() throws IOException {
        Socket socket = new Socket();
        queued.add(socket);
        try {
            socket.connect(server.getLocalSocketAddress(), 300);
            return true;
        } catch (SocketTimeoutException full) {
            return false;
        }
    }

    int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : queued) {
            socket.close();
        }
    }
}
