package io.rollcall.server.platform.measurement;

import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.rollcall.client.wire.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** All metrics at one moment. Not thread-safe. */
public final class MetricPage {
    private final List<Metric> metrics = new ArrayList<>();

    private Predicate<Namespace> mayRead = namespace -> true;

    /** The page for a client that may read only some namespaces. */
    public static MetricPage of(List<MetricGroup> groups, Predicate<Namespace> mayRead) {
        MetricPage page = new MetricPage();
        page.mayRead = mayRead;
        groups.forEach(group -> group.read(page));
        return page;
    }

    /** Whether the page may name the applications of a namespace. */
    public boolean shows(Namespace namespace) {
        return mayRead.test(namespace);
    }

    public Metric gauge(String name, String meaning, String... labels) {
        return add(name, Metric.Type.GAUGE, meaning, labels);
    }

    /** Adds a value that only rises while the node runs. Its name ends with {@code _total}. */
    public Metric counter(String name, String meaning, String... labels) {
        return add(name, Metric.Type.COUNTER, meaning, labels);
    }

    public Metric histogram(String name, String meaning, String... labels) {
        return add(name, Metric.Type.HISTOGRAM, meaning, labels);
    }

    public Metric summary(String name, String meaning, String... labels) {
        return add(name, Metric.Type.SUMMARY, meaning, labels);
    }

    /** Returns a metric that the node itself has declared, so that a feature can add samples to it. */
    public Metric declared(String name) {
        return metrics.stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Metric add(String name, Metric.Type type, String meaning, String... labels) {
        Metric metric = new Metric(name, type, meaning, List.of(labels));
        metrics.add(metric);
        return metric;
    }

    public List<Metric> metrics() {
        return metrics;
    }

    public MetricSnapshots snapshots() {
        return new MetricSnapshots(metrics.stream().map(Metric::snapshot).toList());
    }
}
