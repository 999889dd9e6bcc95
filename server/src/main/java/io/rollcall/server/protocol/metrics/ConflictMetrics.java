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
                page.counter(
                        "registry_takeovers_total",
                        "Instances whose home this node became, by what the former home or the client did",
                        "reason"),
                TAKEOVERS));
        others.removeAll(add(
                page.counter(
                        "registry_conflicts_total",
                        "Client timestamps that were older than the known one (stale) or too far ahead (clamped), and"
                                + " forwarded renewals of which the home had no copy (unknown_404) or a newer one"
                                + " (newer_409)",
                        "kind"),
                CONFLICTS));
        others.removeAll(add(
                page.counter(
                        "registry_digest_rounds_total",
                        "Comparisons of all instances with another node; writes on their way make one differ as well",
                        "result"),
                DIGEST_ROUNDS));
        others.removeAll(add(
                page.counter(
                        "registry_digest_repairs_total",
                        "Records that such a comparison repaired: one that a node lacked, an older one here, a newer one"
                                + " here, or one that the other node had deleted (dropped)",
                        "kind"),
                DIGEST_REPAIRS));
        Metric events = page.counter(
                "registry_replication_events_total",
                "Other events of the replication, by their name in the counters of GET /api/v1/cluster",
                "event");
        others.forEach(counter -> events.add(counters.of(counter), counter.label()));
    }

    /** Adds the counters of a metric by the value of its label, and returns them. */
    private Set<ReplicationCounter> add(Metric metric, Map<ReplicationCounter, String> labels) {
        labels.forEach((counter, label) -> metric.add(counters.of(counter), label));
        return labels.keySet();
    }
}
