package io.rollcall.server.protocol.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import java.util.ArrayList;
import java.util.List;

/** The metrics with their labels, which a page shows only where a metric has samples. */
final class AllMetrics {
    private AllMetrics() {}

    static List<Metric> of(LocalNode node) {

        List<Metric> metrics = new ArrayList<>(MetricPage.of(MetricsFeature.groups(node.node), namespace -> true)
                .metrics());
        new MetricsRegistry(List.of())
                .registry()
                .getPrometheusRegistry()
                .scrape()
                .forEach(snapshot -> metrics.add(ofMicrometer(snapshot)));
        return metrics;
    }

    private static Metric ofMicrometer(MetricSnapshot snapshot) {
        MetricMetadata metadata = snapshot.getMetadata();
        boolean isCounter = snapshot instanceof CounterSnapshot;
        List<String> labels = snapshot.getDataPoints().get(0).getLabels().stream()
                .map(Label::getName)
                .toList();
        return new Metric(
                metadata.getPrometheusName() + (isCounter ? "_total" : ""),
                isCounter ? Metric.Type.COUNTER : Metric.Type.GAUGE,
                metadata.getHelp(),
                labels);
    }
}
