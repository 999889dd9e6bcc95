package io.rollcall.raft.transport.link;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** No protection. */
public record PlainWire(Wire.Timing timing) implements Wire {
    /** The first bytes of a connection with HTTP/2, on which gRPC is based. */
    private static final byte[] HTTP2 = "PRI * HT".getBytes(StandardCharsets.US_ASCII);

    @Override
    public Socket call(Socket connected, String host, int port) {
        return connected;
    }

    @Override
    public Accepted accept(Socket accepted) throws IOException {
        byte[] first = accepted.getInputStream().readNBytes(Greeting.LENGTH);
        if (Arrays.equals(first, HTTP2)) {
            return new Accepted.Older(first);
        }
        return new Accepted.Member(accepted, Greeting.version(first));
    }
}
