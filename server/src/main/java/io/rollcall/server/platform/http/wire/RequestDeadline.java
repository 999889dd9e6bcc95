package io.rollcall.server.platform.http.wire;

import java.util.concurrent.TimeUnit;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.utils.IdleTimeoutFilter;

/** The time at which a connection is closed if its current request is still incomplete. Data does not extend it. */
public final class RequestDeadline {
    /** In nanoseconds of the clock by which Grizzly closes idle connections. */
    private static final Attribute<Long> DEADLINE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.deadline");

    /** Set while the head of a request is incomplete. */
    private static final Attribute<Boolean> HEAD_BEGUN =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.head");

    /** By how much the clock that closes idle connections may be ahead. */
    private static final long IDLE_CLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private RequestDeadline() {}

    public static void endWithin(Connection<?> connection, long millis) {
        DEADLINE.set(connection, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
        IdleTimeoutFilter.setCustomTimeout(connection, millis, TimeUnit.MILLISECONDS);
    }

    /** Returns whether the connection may go on. Must follow each read, because a read restarts Grizzly's idle time. */
    public static boolean keepAfterRead(Connection<?> connection) {
        Long deadline = DEADLINE.get(connection);
        if (deadline == null) {
            return true;
        }
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (left > 0) {
            IdleTimeoutFilter.setCustomTimeout(connection, left, TimeUnit.MILLISECONDS);
        }
        return left > 0;
    }

    /** Starts the time for a head, unless an earlier part of it has done that. */
    public static void headIncomplete(Connection<?> connection, long headMillis) {
        if (!HEAD_BEGUN.isSet(connection)) {
            HEAD_BEGUN.set(connection, true);
            endWithin(connection, headMillis);
        }
    }

    public static void headComplete(Connection<?> connection, long idleMillis) {
        if (DEADLINE.get(connection) != null) {
            HEAD_BEGUN.remove(connection);
            DEADLINE.remove(connection);
            IdleTimeoutFilter.setCustomTimeout(connection, idleMillis, TimeUnit.MILLISECONDS);
        }
    }

    /** Whether the time for an incomplete head is over. */
    public static boolean isHeadLate(Connection<?> connection) {
        Long deadline = DEADLINE.get(connection);
        return deadline != null && HEAD_BEGUN.isSet(connection) && deadline - System.nanoTime() < IDLE_CLOCK_NANOS;
    }
}
