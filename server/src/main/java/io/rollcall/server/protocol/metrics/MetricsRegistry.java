package io.rollcall.server.protocol.metrics;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Micrometer's meters of the JVM and the process, and the groups of the node, which each scrape reads. */
final class MetricsRegistry {
    /** Meters whose names promtool rejects. */
    private static final Set<String> LEFT_OUT = Set.of("process.cpu.time", "system.cpu.count");

    private final List<MetricGroup> groups;
    private @Nullable PrometheusMeterRegistry registry;

    MetricsRegistry(List<MetricGroup> groups) {
        this.groups = groups;
    }

    /** Returns the text of all metrics in a format, for a client that may read these namespaces. */
    String scrape(String format, Predicate<Namespace> mayRead) {
        MultiCollector ofProcess = () -> registry().getPrometheusRegistry().scrape();
        MultiCollector ofNode = () -> MetricPage.of(groups, mayRead).snapshots();
        PrometheusMeterRegistry both = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        both.getPrometheusRegistry().register(ofProcess);
        both.getPrometheusRegistry().register(ofNode);
        return both.scrape(format);
    }

    /**
     * Returns Micrometer's registry, which the first scrape creates, because its classes would delay the start of a
     * node.
     */
    synchronized PrometheusMeterRegistry registry() {
        if (registry == null) {
            registry = create();
        }
        return registry;
    }

    private PrometheusMeterRegistry create() {
        PrometheusMeterRegistry created = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        created.config().meterFilter(MeterFilter.deny(id -> LEFT_OUT.contains(id.getName())));
        List<MeterBinder> binders = List.of(
                new JvmMemoryMetrics(),
                new JvmThreadMetrics(),
                new ClassLoaderMetrics(),
                new ProcessorMetrics(),
                new FileDescriptorMetrics(),
                new UptimeMetrics());
        binders.forEach(binder -> binder.bindTo(created));
        return created;
    }
}
