package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.network.ClientConnection;
import java.io.EOFException;
import java.io.IOException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.nio.transport.TCPNIOConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOUtils;

/** Reads the connections with TCP keepalive itself, because Grizzly reports their time-out or reset like a client's close. */
final class ReadFailures extends TransportFilter {
    @Override
    public NextAction handleRead(FilterChainContext context) throws IOException {
        ClientConnection client = HangUps.clientOf(context.getConnection());
        if (client == null
                || !client.hasKeepalive()
                || context.getMessage() != null
                || context.getTransportContext().isBlocking()) {
            return super.handleRead(context);
        }
        TCPNIOConnection connection = (TCPNIOConnection) context.getConnection();
        Buffer input;
        try {
            input = TCPNIOUtils.allocateAndReadBuffer(connection);
        } catch (IOException failed) {
            client.end(
                    failed instanceof EOFException
                            ? ClientConnection.State.CLOSED_BY_CLIENT
                            : ClientConnection.State.BROKEN);
            // Grizzly's own read fails too, and closes the connection.
            return super.handleRead(context);
        }
        if (input.position() == 0) {
            return context.getStopAction();
        }
        input.trim();
        context.setMessage(input);
        context.setAddress(connection.getPeerAddress());
        return context.getInvokeAction();
    }
}
