package io.rollcall.raft.transport.link;

import java.io.IOException;
import java.net.Socket;

/** How a connection is opened and protected. */
public sealed interface Wire permits PlainWire, TlsWire {
    Timing timing();

    /** The limits for connecting and for each read of a greeting, and the minimum time between two attempts. */
    record Timing(int connectMillis, int greetingMillis, int pauseMillis) {}

    /** Makes the first handshake of the caller. */
    Socket call(Socket connected, String host, int port) throws IOException;

    /** Answers the first handshake of a caller. */
    Socket accept(Socket accepted) throws IOException;
}
