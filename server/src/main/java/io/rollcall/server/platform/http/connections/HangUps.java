package io.rollcall.server.platform.http.connections;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.IOEvent;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.NIOTransport;
import org.glassfish.grizzly.nio.SelectorRunner;

/**
 * Detects that a client has left during its request. Grizzly reads nothing until the response ends, so it would notice that only
 * at the second write. The filter precedes TLS, whose closing alert is input like any other.
 */
public final class HangUps extends BaseFilter {
    private static final Attribute<Boolean> ENDS_AT_INPUT =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.endsAtInput");

    HangUps() {}

    /** Makes a suspended response the last one of its connection, which closes at any further input or at the end of the input. */
    public static void detect(Response response, NIOConnection connection) {
        response.setHeader("Connection", "close");
        ENDS_AT_INPUT.set(connection, true);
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
        context.getConnection().terminateSilently();
        return context.getStopAction();
    }
}
