package io.rollcall.server.cli.register;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/** Checks whether a program of this machine accepts connections at a port, on loopback or at the address {@code own}. */
record PortProbe(InetAddress own, int port) {
    private static final int CONNECT_MILLIS = 500;

    boolean answers() {
        return List.of("127.0.0.1", "::1", own.getHostAddress()).stream().anyMatch(this::accepts);
    }

    private boolean accepts(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
