package io.rollcall.server.cli.demo;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Finds ports of the loopback address on which nothing listens. */
public final class FreePorts {
    private FreePorts() {}

    /** Finds a port for each wish: that port, or any if it is taken or 0. Another process may take one afterwards. */
    public static List<Integer> find(List<Integer> wishes) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int wish : wishes) {
                held.add(listen(wish));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    private static ServerSocket listen(int wish) throws IOException {
        try {
            return new ServerSocket(wish, 1, InetAddress.getLoopbackAddress());
        } catch (BindException taken) {
            return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        }
    }
}
