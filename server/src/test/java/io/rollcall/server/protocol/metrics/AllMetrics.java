package io.rollcall.server.protocol.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.SteeredNode;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.http.route.RequestTimes;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The metrics with their labels, which a page shows only where a metric has samples. */
final class AllMetrics {
    private AllMetrics() {}

    static List<Metric> of(SteeredNode node) {
        ViewPublisher publisher = new ViewPublisher(System::nanoTime, Duration.ofMinutes(3), new HeapBudget(1L << 30));
        MetricsResource resource = MetricsResource.of(
                node.state,
                node.registry,
                new RegistryReader(publisher, lease -> 0, 1_024),
                node.watches,
                () -> node.cluster,
                new TimeHistogram(),
                new RequestTimes(),
                new Connections(Config.of(Map.of()), node.tls),
                null,
                null,
                InstantSource.system());
        List<Metric> metrics =
                new ArrayList<>(MetricPage.of(resource.metrics().groups()).metrics());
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
