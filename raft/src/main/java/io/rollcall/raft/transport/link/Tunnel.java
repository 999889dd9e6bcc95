package io.rollcall.raft.transport.link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.Executor;

/** Passes the connection of an older member on to the server that speaks its protocol. */
final class Tunnel {
    private Tunnel() {}

    /**
     * Copies in both directions until one side ends.
     *
     * @param read what was already read from the connection
     * @param answers runs the direction back
     */
    static void run(Socket from, byte[] read, InetSocketAddress to, Executor answers) throws IOException {
        try (Socket server = new Socket()) {
            server.setTcpNoDelay(true);
            server.connect(to);
            server.getOutputStream().write(read);
            answers.execute(() -> copy(server, from));
            copy(from, server);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Both sides are closed now.
        }
    }
}
