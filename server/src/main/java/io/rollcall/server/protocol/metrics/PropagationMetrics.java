package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.registry.watch.WatchHub;

/** How fast changes leave this node. */
record PropagationMetrics(TimeHistogram acknowledgements, WatchHub watches) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric propagation = page.histogram(
                "registry_propagation_seconds",
                "Time from a change here until a peer acknowledged it (peer_acked) or a watcher of this node was sent it"
                        + " (watcher_sent)",
                "stage");
        propagation.add(acknowledgements, "peer_acked");
        propagation.add(watches.deliveries(), "watcher_sent");
    }
}
