package io.rollcall.server.platform.http.reply;

import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.server.SuspendContext;
import org.glassfish.grizzly.http.server.TimeoutHandler;
import org.glassfish.grizzly.nio.NIOConnection;

/** Grizzly accepts one time-out handler for a request, which waits for several things in turn. This one delegates. */
public final class ResponseTimeout implements TimeoutHandler {
    private volatile TimeoutHandler current;

    public ResponseTimeout(TimeoutHandler first) {
        this.current = first;
    }

    /** Replaces the current time-out. The handler must end the request and return false, or Grizzly ends it too. */
    public static void start(
            NIOConnection connection, Response response, long seconds, TimeoutHandler handler, InFlight inFlight) {
        if (response.isSuspended()) {
            SuspendContext context = response.getSuspendContext();
            ((ResponseTimeout) context.getTimeoutHandler()).current = handler;
            context.setTimeout(seconds, TimeUnit.SECONDS);
        } else if (connection.isOpen()) {
            response.suspend(seconds, TimeUnit.SECONDS, inFlight.one(), new ResponseTimeout(handler));
        }
    }

    public static void stop(Response response) {
        response.getSuspendContext().setTimeout(0, TimeUnit.MILLISECONDS);
    }

    @Override
    public boolean onTimeout(Response late) {
        return current.onTimeout(late);
    }
}
