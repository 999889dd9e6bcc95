package io.rollcall.server.platform.http.reply;

import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.server.TimeoutHandler;
import org.glassfish.grizzly.nio.NIOConnection;

/** Closes the connection of a client that has read nothing since the last check. All checks run on one thread. */
public final class StalledClientCheck implements TimeoutHandler {

    private final NIOConnection connection;
    private final long intervalSeconds;
    private int left = Integer.MAX_VALUE;

    StalledClientCheck(NIOConnection connection, long intervalSeconds) {
        this.intervalSeconds = intervalSeconds;
        this.connection = connection;
    }

    public static void begin(NIOConnection connection, Response response, ReplySender sender) {
        long seconds = sender.tuning().stalledClient().toSeconds();
        ResponseTimeout.start(
                connection, response, seconds, new StalledClientCheck(connection, seconds), sender.inFlight());
    }

    @Override
    public boolean onTimeout(Response late) {
        if (hasProgress()) {
            late.getSuspendContext().setTimeout(intervalSeconds, TimeUnit.SECONDS);
        } else {
            connection.terminateSilently();
            ReplySender.finish(late);
        }
        return false;
    }

    /** Whether the client has read something since the last check; true for the first check. */
    boolean hasProgress() {
        int before = left;
        left = connection.getAsyncWriteQueue().spaceInBytes();
        return left < before;
    }
}
