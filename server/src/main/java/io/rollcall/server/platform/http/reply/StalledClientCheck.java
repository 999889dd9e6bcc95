package io.rollcall.server.platform.http.reply;

import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.server.TimeoutHandler;
import org.glassfish.grizzly.nio.NIOConnection;

/** Closes the connection of a client that has read nothing since the last check. All checks run on one thread. */
public final class StalledClientCheck implements TimeoutHandler {
    /** Below about 25 KB/s, the operating system sends to a client in steps that are further apart than this. */
    private static final long INTERVAL_SECONDS = 15;

    private final NIOConnection connection;
    private int left = Integer.MAX_VALUE;

    StalledClientCheck(NIOConnection connection) {
        this.connection = connection;
    }

    public static void begin(NIOConnection connection, Response response, InFlight inFlight) {
        ResponseTimeout.start(connection, response, INTERVAL_SECONDS, new StalledClientCheck(connection), inFlight);
    }

    @Override
    public boolean onTimeout(Response late) {
        if (hasProgress()) {
            late.getSuspendContext().setTimeout(INTERVAL_SECONDS, TimeUnit.SECONDS);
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
