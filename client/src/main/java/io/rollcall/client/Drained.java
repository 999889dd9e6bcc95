package io.rollcall.client;

import java.time.Duration;

/**
 * The result of a drain: which clients know that the instance is out of service.
 *
 * @param watchers number of watches, on all nodes, that confirmed the change, or that cannot confirm and were sent it;
 *     {@link #UNKNOWN} if the server cannot report it
 * @param nodes number of nodes that reported their watches; {@link #UNKNOWN} if the server cannot report it
 * @param pollers number of clients that poll the registry and learn of the change with their next poll;
 *     {@link #UNKNOWN} if the server cannot report it
 * @param slowestPoll how long these clients and their caches may still use the instance. If the server cannot report it, this
 *     client's own polling interval: callers with the same settings know within that time
 * @param complete whether the change has reached every watch on every running node
 */
public record Drained(int watchers, int nodes, int pollers, Duration slowestPoll, boolean complete) {
    public static final int UNKNOWN = -1;

    /** The result at a server that does not support drains: only the polling interval is known. */
    static Drained unsupported(Duration interval) {
        return new Drained(UNKNOWN, UNKNOWN, UNKNOWN, interval, false);
    }
}
