package io.rollcall.server.protocol.metrics;

import io.rollcall.server.liveness.crashes.CrashDetector;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.network.PortConnector;
import java.util.Locale;

/** The connects to ephemeral instances. */
record CrashMetrics(CrashDetector detector) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric connects = page.counter(
                "registry_connects_total",
                "Probes of ephemeral instances: accepted, refused, unanswered or local_failure",
                "result");
        for (PortConnector.Result result : PortConnector.Result.values()) {
            connects.add(detector.connects(result), result.name().toLowerCase(Locale.ROOT));
        }
        Metric instances = page.gauge(
                "registry_crash_detection_instances",
                "Instances whose home is this node; crashes are detected early only in the state covered",
                "state");
        detector.coverage().forEach((state, count) -> instances.add(count, state));
    }
}
