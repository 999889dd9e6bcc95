package io.rollcall.server.cli.demo;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Finds ports of the loopback address on which nothing listens, by TCP or UDP. */
public final class FreePorts {
    private static final int ATTEMPTS = 20;

    private FreePorts() {}

    /** Finds a port for each wish: that port, or any if it is taken or 0. Another process may take one afterwards. */
    public static List<Integer> find(List<Integer> wishes) throws IOException {
        List<ServerSocket> reserved = new ArrayList<>();
        try {
            for (int wish : wishes) {
                reserved.add(listen(wish));
            }
            return reserved.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : reserved) {
                socket.close();
            }
        }
    }

    private static ServerSocket listen(int wish) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return listenExactly(attempt == 1 ? wish : 0);
            } catch (BindException taken) {
                if (attempt == ATTEMPTS) {
                    throw taken;
                }
            }
        }
    }

    private static ServerSocket listenExactly(int port) throws IOException {
        ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        try {
            new DatagramSocket(socket.getLocalPort(), InetAddress.getLoopbackAddress()).close();
            return socket;
        } catch (BindException taken) {
            socket.close();
            throw taken;
        }
    }
}
