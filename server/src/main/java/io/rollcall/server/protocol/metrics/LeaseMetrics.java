package io.rollcall.server.protocol.metrics;

import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.ReplicationCounters;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import java.util.Map;
import java.util.TreeMap;

/** Leases that were renewed, that ended, and those that self-preservation keeps. */
record LeaseMetrics(Replica replica) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        ReplicationCounters counters = replica.counters();
        page.counter(
                        "registry_renewals_total",
                        "Heartbeats handled here (home), sent on to their home (forwarded), or received from peers"
                                + " (batch)",
                        "path")
                .add(counters.of(ReplicationCounter.RENEWED_HOME), "home")
                .add(counters.of(ReplicationCounter.RENEWED_FORWARDED), "forwarded")
                .add(counters.of(ReplicationCounter.RENEWED_BATCH), "batch");
        page.counter(
                        "registry_leases_expired_total",
                        "Instances evicted because their lease expired or their node was gone",
                        "reason")
                .add(counters.of(ReplicationCounter.EVICTED), "lease")
                .add(counters.of(ReplicationCounter.ORPHANED), "orphan");
        page.gauge(
                        "registry_instances_remembered",
                        "Instances of the saved registry without a heartbeat since the restart")
                .add(replica.lastList().rememberedCount());

        Protection protection = replica.expiry().protection();
        page.gauge("registry_protection_active", "1 while this node is in self-preservation")
                .add(protection.active() ? 1 : 0);
        Metric held =
                page.gauge("registry_instances_held", "Held instances whose lease has expired, by home node", "home");
        // An earlier run of a node can be a silent home with the same name.
        Map<String, Integer> byHome =
                new TreeMap<>(Map.of(replica.self().name(), protection.held().size()));
        protection
                .silentHomes()
                .forEach(home -> byHome.merge(home.node(), home.held().size(), Integer::sum));
        byHome.forEach((home, count) -> held.add(count, home));
    }
}
