package io.rollcall.server.protocol.metrics;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.drains.LastingDrain;
import io.rollcall.server.registry.drains.LastingDrains;

/** Exports the lasting drains of hosts. */
record DrainMetrics(LastingDrains drains) implements MetricGroup {
    private static final int MOST_DRAINS = 1_000;

    @Override
    public void read(MetricPage page) {
        Metric drained = page.gauge(
                "registry_host_drained",
                "1 for each lasting drain of a host, up to " + MOST_DRAINS + "; the namespace * stands for all",
                "registry_namespace",
                "host");
        drains.active().stream()
                .map(LastingDrain::target)
                .filter(target -> target.isEverywhere() || page.shows(new Namespace(target.namespace())))
                .limit(MOST_DRAINS)
                .forEach(target -> drained.add(1, target.namespace(), target.host()));
    }
}
