package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.network.ClientConnection;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.IOEvent;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.NIOTransport;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a client has left. During a request, Grizzly reads nothing, so it would notice that only
 * at the second write. The filter precedes TLS, whose closing alert is input like any other.
 */
public final class HangUps extends BaseFilter {
    private static final Attribute<Boolean> ENDS_AT_INPUT =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.endsAtInput");

    private static final Attribute<ClientConnection> CLIENT =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.client");

    HangUps() {}

    /** Returns the connection of a request. If the client has not asked to keep it, it already counts as closed. */
    public static @Nullable ClientConnection connectionOf(HttpRequestPacket request) {
        if (!request.getProcessingState().isKeepAlive()) {
            closedByClient(request.getConnection());
        }
        return CLIENT.peek(request.getConnection());
    }

    static @Nullable ClientConnection clientOf(Connection<?> connection) {
        return CLIENT.peek(connection);
    }

    private static void closedByClient(Connection<?> connection) {
        ClientConnection client = CLIENT.peek(connection);
        if (client != null) {
            client.closedByClient();
        }
    }

    @Override
    public NextAction handleAccept(FilterChainContext context) {
        SocketChannel socket = (SocketChannel) ((NIOConnection) context.getConnection()).getChannel();
        CLIENT.set(context.getConnection(), new ClientConnection(isOn -> setKeepalive(socket, isOn)));
        return context.getInvokeAction();
    }

    /** The kernel then ends the connection at most 6 s after its last packet. */
    private static boolean setKeepalive(SocketChannel socket, boolean isOn) {
        try {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3)
                    .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 3)
                    .setOption(StandardSocketOptions.SO_KEEPALIVE, isOn);
            return true;
        } catch (IOException | UnsupportedOperationException | NoClassDefFoundError closedOrMissing) {
            return false;
        }
    }

    @Override
    public NextAction handleClose(FilterChainContext context) {
        ClientConnection client = clientOf(context.getConnection());
        if (client != null) {
            boolean isRemote = context.getConnection().getCloseReason().getType() == CloseType.REMOTELY;
            client.end(isRemote ? ClientConnection.State.CLOSED_BY_CLIENT : ClientConnection.State.CLOSED_BY_NODE);
        }
        return context.getInvokeAction();
    }

    /** Makes a suspended response the last one of its connection, which closes at any further input or at the end of the input. */
    public static void detect(Response response, NIOConnection connection) {
        response.setHeader("Connection", "close");
        ENDS_AT_INPUT.set(connection, true);
        Optional.ofNullable(clientOf(connection)).ifPresent(ClientConnection::forbidKeepalive);
        // Queued, because the selector's thread turns reading off when it is done with the request.
        SelectorRunner selector = connection.getSelectorRunner();
        ((NIOTransport) connection.getTransport())
                .getSelectorHandler()
                .enque(
                        selector,
                        () -> {
                            if (connection.isOpen()) {
                                connection.enableIOEvent(IOEvent.READ);
                            }
                            return true;
                        },
                        null);
    }

    /**
     * Reads from the socket without blocking. Any input counts as a hang-up: it is TLS's closing alert, or a pipelined
     * request that hides the end of the input. The read consumes that input, so the connection must end after the answer.
     */
    public static boolean hasHungUp(NIOConnection connection) {
        try {
            return ((SocketChannel) connection.getChannel()).read(ByteBuffer.allocate(1)) != 0;
        } catch (IOException resetOrClosed) {
            return true;
        }
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        if (ENDS_AT_INPUT.peek(context.getConnection()) == null) {
            return context.getInvokeAction();
        }
        closedByClient(context.getConnection());
        context.getConnection().terminateSilently();
        return context.getStopAction();
    }
}
