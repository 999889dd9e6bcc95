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

    /** Reads as much as is needed to recognize the protocol of a caller. */
    Accepted accept(Socket accepted) throws IOException;

    sealed interface Accepted {
        /** A member that speaks this protocol up to {@code version}. The rest of its greeting comes next. */
        record Member(Socket socket, int version) implements Accepted {}

        /** A member that speaks gRPC, with the bytes that were read from its connection. */
        @SuppressWarnings("ArrayRecordComponent") // never compared
        record Older(byte[] read) implements Accepted {}
    }
}
