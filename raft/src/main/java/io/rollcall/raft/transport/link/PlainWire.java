package io.rollcall.raft.transport.link;

import java.net.Socket;

/** No protection. */
public record PlainWire(Wire.Timing timing) implements Wire {

    @Override
    public Socket call(Socket connected, String host, int port) {
        return connected;
    }

    @Override
    public Socket accept(Socket accepted) {
        return accepted;
    }
}
