package io.rollcall.server.platform.http.jersey;

import java.io.IOException;
import java.io.OutputStream;
import org.glassfish.grizzly.Connection;

/**
 * The body of an answer on its way to the client. A failed write closes the connection and drops the rest. Jersey would
 * log the exception as an error, but a client that hangs up is no fault of the node.
 */
final class ClientStream extends OutputStream {
    private final OutputStream out;
    private final Connection<?> connection;
    private boolean isBroken;

    private interface Write {
        void run() throws IOException;
    }

    ClientStream(OutputStream out, Connection<?> connection) {
        this.out = out;
        this.connection = connection;
    }

    @Override
    public void write(int value) {
        attempt(() -> out.write(value));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        attempt(() -> out.write(bytes, offset, length));
    }

    @Override
    public void flush() {
        attempt(out::flush);
    }

    @Override
    public void close() {
        attempt(out::close);
    }

    private void attempt(Write write) {
        if (isBroken) {
            return;
        }
        try {
            write.run();
        } catch (IOException gone) {
            isBroken = true;
            connection.terminateWithReason(gone);
        }
    }
}
