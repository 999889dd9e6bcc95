package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.config.Release;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;

/** Version and readiness of the node. */
record NodeMetrics(NodeState state) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        page.gauge("registry_build_info", "Always 1; the labels tell what runs", "version", "java")
                .add(1, Release.VERSION, Runtime.version().toString());
        page.gauge("registry_ready", "1 if clients may be sent to this node")
                .add(state.notReadyBecause().isEmpty() ? 1 : 0);
    }
}
