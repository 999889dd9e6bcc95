package io.rollcall.server.platform.http.connections;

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
 * Notices at once that the client of an endless response has left. Grizzly reads nothing during a response, so it would notice that only
 * at the second write. Precedes TLS, whose closing alert is input like any other.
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

    @Override
    public NextAction handleRead(FilterChainContext context) {
        if (ENDS_AT_INPUT.peek(context.getConnection()) == null) {
            return context.getInvokeAction();
        }
        context.getConnection().terminateSilently();
        return context.getStopAction();
    }
}
