package io.rollcall.replication;

import io.rollcall.client.settings.Setting;
import io.rollcall.client.settings.Settings;
import java.time.Duration;

/** Times and limits of the traffic between nodes. */
public record ReplicatorSettings(
        @Setting(
                key = "sync.timeout",
                value = "10s",
                min = "100ms",
                max = "10m",
                meaning = "How long a starting node waits for a peer's copy of the registry before it continues alone.")
        Duration syncTimeout,

        @Setting(value = "1s", meaning = "Interval of the summaries to each peer.")
        Duration summaryInterval,

        @Setting(value = "5s", meaning = "Interval of the digest comparisons, each with one random peer.")
        Duration digestInterval,

        @Setting(
                value = "1s",
                meaning =
                        "How long the response to a forwarded heartbeat may take before this node takes the instance over.")
        Duration forwardTimeout,

        @Setting(
                value = "200000",
                meaning = "Writes that may wait for one peer; beyond it the outbox is dropped, and the peer must pull.")
        int outboxBound,

        @Setting(value = "10s", meaning = "How long a peer may take no writes before its outbox is dropped.")
        Duration outboxAwayAfter,

        @Setting(value = "196608", meaning = "Approximate size of one part of a pull in bytes.")
        int partBytes) {

    public static final ReplicatorSettings DEFAULT = Settings.defaults(ReplicatorSettings.class);
}
