package io.rollcall.replication.eureka;

import java.time.Duration;

/**
 * Settings of the replication with Eureka servers.
 *
 * @param batchDelay how long the oldest change waits for others to fill a batch
 * @param bound most instances with queued changes for one server; beyond it, the oldest changes are dropped
 * @param mostInstances size of this node's registry beyond which it accepts no new instances from a server
 */
public record EurekaPeerSettings(Duration batchDelay, int bound, int mostInstances) {
    public static final EurekaPeerSettings DEFAULT = new EurekaPeerSettings(Duration.ofMillis(500), 10_000, 1_000_000);
}
