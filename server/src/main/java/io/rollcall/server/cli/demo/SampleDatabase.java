package io.rollcall.server.cli.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadFactory;
import org.slf4j.LoggerFactory;

/**
 * A loopback port that accepts connections, as the target of the demo's health check. It stays open until this process
 * ends, so that the check never reaches another program.
 */
final class SampleDatabase {
    private SampleDatabase() {}

    /** Opens a free port, and returns its number. */
    static int open(ThreadFactory threads) {
        try {
            ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            threads.newThread(() -> accept(socket)).start();
            return socket.getLocalPort();
        } catch (IOException none) {
            throw new UncheckedIOException("no port is free for the demo: " + none.getMessage(), none);
        }
    }

    private static void accept(ServerSocket socket) {
        try {
            while (!socket.isClosed()) {
                socket.accept().close();
            }
        } catch (IOException failed) {
            LoggerFactory.getLogger(SampleDatabase.class).warn("demo: the database has stopped: {}", failed.toString());
        }
    }
}
