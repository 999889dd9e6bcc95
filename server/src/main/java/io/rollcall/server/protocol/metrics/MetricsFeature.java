package io.rollcall.server.protocol.metrics;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.registry.RegistryCore;
import java.util.List;

/** The page for Prometheus, with the metrics of the node and of all its features. */
public final class MetricsFeature implements Feature {
    @Override
    public Part open(NodeContext node) {
        return Part.of(List.of(new MetricsResource(new MetricsRegistry(groups(node)))));
    }

    /** Returns all groups, in the order of the documentation. */
    static List<MetricGroup> groups(NodeContext node) {
        RegistryCore core = node.core();
        return List.of(
                new NodeMetrics(node),
                new InstanceMetrics(core.entries(), node.reader()),
                new VerdictMetrics(node.outages().verdicts(), node.reader()),
                new MaintenanceMetrics(node.maintenance()),
                new LeaseMetrics(core.replica()),
                new ConflictMetrics(core.replica().counters()),
                new WatchMetrics(core.watches(), node.standing()),
                new RaftMetrics(core.entries()),
                new HealthCheckMetrics(core.entries()),
                new CrashMetrics(node.liveness().crashes()),
                new LimitMetrics(node),
                node::metrics,
                new ProcessMetrics());
    }
}
