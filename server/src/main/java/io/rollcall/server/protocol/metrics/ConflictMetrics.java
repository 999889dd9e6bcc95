package io.rollcall.server.protocol.metrics;

import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.ReplicationCounters;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** How nodes agreed on instances that clients sent to several of them. Each event counts in one metric. */
record ConflictMetrics(ReplicationCounters counters) implements MetricGroup {
    private static final Map<ReplicationCounter, String> TAKEOVERS = new EnumMap<>(Map.of(
            ReplicationCounter.TAKEOVER_DEAD, "home_silent",
            ReplicationCounter.TAKEOVER_UNANSWERED, "home_unanswered",
            ReplicationCounter.TAKEOVER_UNKNOWN, "home_unknown",
            ReplicationCounter.TAKEOVER_NEWER, "home_newer",
            ReplicationCounter.TAKEOVER_FORMER_LIFE, "home_restarted",
            ReplicationCounter.TAKEOVER_SETTLED, "client_moved",
            ReplicationCounter.TAKEOVER_REGISTERED, "register"));

    private static final Map<ReplicationCounter, String> CONFLICTS = new EnumMap<>(Map.of(
            ReplicationCounter.OLDER_REGISTRATION, "stale",
            ReplicationCounter.CLAMPED, "clamped",
            ReplicationCounter.FORWARD_UNKNOWN, "unknown_404",
            ReplicationCounter.FORWARD_NEWER, "newer_409"));

    private static final Map<ReplicationCounter, String> DIGEST_ROUNDS = new EnumMap<>(Map.of(
            ReplicationCounter.DIGEST_EQUAL, "equal",
            ReplicationCounter.DIGEST_DIFFERED, "differed",
            ReplicationCounter.DIGEST_REPAIRED, "repaired",
            ReplicationCounter.DIGEST_FAILED, "failed"));

    private static final Map<ReplicationCounter, String> DIGEST_REPAIRS = new EnumMap<>(Map.of(
            ReplicationCounter.REPAIR_MISSING, "missing",
            ReplicationCounter.REPAIR_OLDER, "older",
            ReplicationCounter.REPAIR_NEWER, "newer",
            ReplicationCounter.REPAIR_DROPPED, "dropped"));

    /** Events that {@link LeaseMetrics} and {@link LimitMetrics} export. */
    private static final Set<ReplicationCounter> ELSEWHERE = EnumSet.of(
            ReplicationCounter.EVICTED,
            ReplicationCounter.ORPHANED,
            ReplicationCounter.RENEWED_HOME,
            ReplicationCounter.RENEWED_FORWARDED,
            ReplicationCounter.RENEWED_BATCH,
            ReplicationCounter.REFUSED_FULL,
            ReplicationCounter.REFUSED_NAMESPACE_FULL,
            ReplicationCounter.REFUSED_NEW_NAMESPACE);

    @Override
    public void read(MetricPage page) {
        Set<ReplicationCounter> others = EnumSet.complementOf(EnumSet.copyOf(ELSEWHERE));
        others.removeAll(add(
                page.counter("registry_takeovers_total", "Instances whose home this node became", "reason"),
                TAKEOVERS));
        others.removeAll(add(
                page.counter(
                        "registry_conflicts_total",
                        "Client timestamps that were too old (stale) or too far ahead (clamped), and forwarded"
                                + " heartbeats that were unknown (unknown_404) or outdated (newer_409)",
                        "kind"),
                CONFLICTS));
        others.removeAll(add(
                page.counter(
                        "registry_digest_rounds_total",
                        "Checksum comparisons with a peer; writes in flight also cause differences",
                        "result"),
                DIGEST_ROUNDS));
        others.removeAll(add(
                page.counter(
                        "registry_digest_repairs_total",
                        "Records that a comparison fixed, because they were missing, older here, newer here, or"
                                + " deleted at the peer (dropped)",
                        "kind"),
                DIGEST_REPAIRS));
        Metric events = page.counter(
                "registry_replication_events_total",
                "Other replication events, named as in GET /api/v1/cluster",
                "event");
        others.forEach(counter -> events.add(counters.of(counter), counter.label()));
    }

    /** Adds the counters of a metric by the value of its label, and returns them. */
    private Set<ReplicationCounter> add(Metric metric, Map<ReplicationCounter, String> labels) {
        labels.forEach((counter, label) -> metric.add(counters.of(counter), label));
        return labels.keySet();
    }
}
