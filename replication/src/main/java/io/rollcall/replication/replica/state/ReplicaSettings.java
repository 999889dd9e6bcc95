package io.rollcall.replication.replica.state;

import io.rollcall.client.settings.Setting;
import io.rollcall.client.settings.Settings;
import java.time.Duration;

/** Settings of the ephemeral entries. */
public record ReplicaSettings(
        @Setting(
                key = "lease.longest",
                value = "24h",
                min = "1s",
                max = "24h",
                meaning = "Maximum duration of a lease.")
        Duration longestLease,

        @Setting(
                key = "lease.eureka-double",
                value = "false",
                meaning = "Whether a heartbeat extends a lease by twice its duration, as a Eureka server does.")
        boolean eurekaDoubleLease,

        @Setting(
                key = "self-preservation.enabled",
                value = "true",
                meaning =
                        "Whether the node holds instances when many leases expire at once. See docs/dead-hosts.md#self-preservation.")
        boolean selfPreservation,

        @Setting(
                key = "self-preservation.silent-home",
                value = "10m",
                min = "1s",
                max = "1h",
                meaning =
                        "Maximum time for which the instances of a silent or stopped node stay listed without a heartbeat.")
        Duration silentHome,

        @Setting(
                key = "self-preservation.longest-hold",
                value = "10m",
                min = "0s",
                max = "720h",
                meaning =
                        "Maximum time for which an instance is held while its application has a healthy instance. 0s means no limit.")
        Duration longestHold,

        @Setting(
                key = "clock.max-skew",
                value = "5m",
                min = "0s",
                max = "24h",
                meaning = "How far a client's timestamp may be ahead of this node's clock.")
        Duration maxClockSkew,

        @Setting(value = "15m", meaning = "How long tombstones are kept, in addition to a long lease.")
        Duration tombstoneTtl,

        @Setting(value = "30m", meaning = "How long a hidden instance is kept, and an override without its instance.")
        Duration orphanTtl,

        @Setting(
                value = "4s",
                meaning = "How long a home may be silent before a heartbeat moves its instance; covers several beats.")
        Duration homeDeadAfter) {

    public static final ReplicaSettings DEFAULT = Settings.defaults(ReplicaSettings.class);

    /** The upper bound of {@link #longestLease} at any node. */
    static final Duration LONGEST_LEASE_ALLOWED = Duration.ofDays(1);

    /** Whether a lease that lasts this long after a renewal needs more than the usual time of a tombstone. */
    public boolean isLong(Duration lifetime) {
        // The last quarter is the margin for renewals and writes that are on their way.
        return lifetime.toNanos() > tombstoneTtl.toNanos() / 4 * 3;
    }
}
