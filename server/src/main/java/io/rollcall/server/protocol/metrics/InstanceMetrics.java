package io.rollcall.server.protocol.metrics;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.read.RegistryReader;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The size of the registry by status and application. */
record InstanceMetrics(PersistentEntries entries, RegistryReader reader) implements MetricGroup {
    /** With more applications, the metric that has a label for each would burden Prometheus. */
    private static final int MOST_APPLICATIONS = 1_000;

    private static final int MOST_NAMESPACES = 100;

    @Override
    public void read(MetricPage page) {
        Map<Namespace, StatusCounts> namespaces = reader.own().namespaces();
        StatusCounts persistent = entries.statuses();
        Metric instances = page.gauge(
                "registry_instances",
                "Instances that clients see; those of remotes count as ephemeral",
                "mode",
                "status");
        for (InstanceStatus status : InstanceStatus.values()) {
            int all = namespaces.values().stream()
                    .mapToInt(counts -> counts.of(status))
                    .sum();
            // The list may have changed between the two counts.
            instances.add(Math.max(0, all - persistent.of(status)), "ephemeral", status.name());
            instances.add(persistent.of(status), "persistent", status.name());
        }
        page.gauge("registry_applications", "Applications that clients see")
                .add(namespaces.keySet().stream()
                        .mapToInt(reader.own()::applicationCount)
                        .sum());
        addNamespaces(page, namespaces);

        page.gauge("registry_view_version", "Version of the list, which rises with each change")
                .add(reader.list(Namespace.PUBLIC).revision());
        page.counter("registry_renderings_total", "Eureka responses that were not cached")
                .add(reader.eureka().renderings());
        Metric renderTimes =
                page.histogram("registry_render_seconds", "Time to render and compress a Eureka response", "format");
        reader.eureka()
                .renderTimes()
                .forEach((format, times) -> renderTimes.add(times, format.name().toLowerCase(Locale.ROOT)));
        Metric byApplication = page.gauge(
                "eureka_server_instances",
                "Instances of the namespace public by application; no samples above " + MOST_APPLICATIONS
                        + " applications",
                "application",
                "status");
        if (reader.own().applicationCount(Namespace.PUBLIC) <= MOST_APPLICATIONS) {
            reader.own().counts().forEach((name, counts) -> addStatuses(byApplication, name, counts));
        }
    }

    private static void addNamespaces(MetricPage page, Map<Namespace, StatusCounts> namespaces) {
        page.gauge("registry_namespaces", "Namespaces with instances, and public")
                .add(namespaces.size());
        Metric instances = page.gauge(
                "registry_namespace_instances",
                "Instances of the " + MOST_NAMESPACES + " largest namespaces, and of all others as *",
                "namespace");
        Map<String, Integer> sizes = new LinkedHashMap<>();
        namespaces.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue().total()))
                .forEachOrdered(each -> {
                    String label =
                            sizes.size() < MOST_NAMESPACES ? each.getKey().name() : "*";
                    sizes.merge(label, each.getValue().total(), Integer::sum);
                });
        sizes.forEach((label, size) -> instances.add(size, label));
    }

    private static void addStatuses(Metric metric, String application, StatusCounts counts) {
        for (InstanceStatus status : InstanceStatus.values()) {
            if (counts.of(status) > 0) {
                metric.add(counts.of(status), application, status.name());
            }
        }
    }
}
