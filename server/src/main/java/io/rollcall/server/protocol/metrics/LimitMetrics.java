package io.rollcall.server.protocol.metrics;

import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.KeyTable;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.HttpPorts;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** What limits, access control and TLS refused. */
record LimitMetrics(NodeContext node) implements MetricGroup {
    private static final String PREFIX = "limits.";

    /** Why the access file refuses a request, by the status of the answer. */
    private static final Map<Integer, String> REASONS =
            new TreeMap<>(Map.of(401, "credentials", 403, "role", 429, "wrong_passwords", 503, "busy"));

    private long hits(Key<?> limit) {
        if (limit.equals(Keys.LIMIT_INSTANCES)) {
            return count(ReplicationCounter.REFUSED_FULL);
        }
        if (limit.equals(Keys.LIMIT_NAMESPACE_INSTANCES)) {
            return count(ReplicationCounter.REFUSED_NAMESPACE_FULL);
        }
        HttpPorts http = node.http();
        return http.times().limitHits(limit)
                + node.core().watches().limitHits(limit)
                + http.connections().limitHits(limit);
    }

    private long count(ReplicationCounter refusal) {
        return node.core().replica().counters().of(refusal);
    }

    @Override
    public void read(MetricPage page) {
        Metric hits = page.counter(
                "registry_limit_hits_total",
                "Rejections by a setting limits.*, or by the fixed limit of namespaces",
                "limit");
        for (Key<?> limit : KeyTable.CORE.all()) {
            if (limit.name().startsWith(PREFIX)) {
                hits.add(hits(limit), limit.name().substring(PREFIX.length()));
            }
        }
        hits.add(count(ReplicationCounter.REFUSED_NEW_NAMESPACE), "namespaces");
        page.counter("registry_address_refusals_total", "Registrations that addresses.allow rejected")
                .add(node.registry().addresses().refusals());
        Metric late = page.counter(
                "registry_late_writes_total",
                "Writes rejected because the client had disconnected, or a later registration did or might exist",
                "reason");
        late.add(node.http().abandoned().dropped(), "abandoned");
        late.add(node.registry().lateWrites().outdated(), "outdated");
        late.add(node.registry().lateWrites().unverified(), "unverified");
        page.counter("registry_tls_handshakes_failed_total", "TLS handshakes with clients that failed")
                .add(node.http().connections().counters().getOrDefault("tlsHandshakesFailed", 0L));
        Issuers.metrics(node.issuers(), page);
        AccessControl access = node.access();
        page.gauge("registry_access_file_error", "1 while the access file is invalid, or names an unknown source")
                .add(access != null && access.warning().isPresent() ? 1 : 0);
        Metric failures = page.counter(
                "registry_auth_failures_total",
                "Requests rejected by the access file, or for a wrong cluster secret",
                "reason");
        if (access != null) {
            Map<Integer, LongAdder> refusals = access.audit().refusals();
            REASONS.forEach((status, reason) -> {
                LongAdder count = refusals.get(status);
                failures.add(count == null ? 0 : count.sum(), reason);
            });
        }
    }
}
