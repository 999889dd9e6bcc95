package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.route.RouteTable;
import io.rollcall.server.platform.http.wire.RequestDeadline;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;

/**
 * Answers the requests that a filter refuses before the {@code FastLane}, measures them, and ends their connections.
 *
 * @param bodyMillis how long the rest of a refused body may take: a browser that cannot send all of it shows no answer
 */
public record FilterRefusals(RouteTable routes, ReplySender sender, LongSupplier nanos, long bodyMillis) {
    /** @param began when the filter received the request */
    NextAction refuse(FilterChainContext context, HttpRequestPacket request, Reply.Whole reply, long began) {
        Route route = routes.of(request);
        boolean isFromPeer = route.isFromPeer(request);
        request.getResponse().setHeader(Header.Connection, "close");
        RequestDeadline.endWithin(context.getConnection(), bodyMillis);
        sender.sendFromFilter(context, request, reply);
        route.times().add(reply.status().getStatusCode(), isFromPeer, nanos.getAsLong() - began);
        return context.getStopAction();
    }

    NextAction refuse(FilterChainContext context, HttpRequestPacket request, Reply.Whole reply) {
        return refuse(context, request, reply, nanos.getAsLong());
    }
}
