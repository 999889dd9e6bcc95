package io.rollcall.server.protocol.metrics;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.outages.ApplicationVerdict;
import io.rollcall.server.outages.Verdicts;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.read.RegistryReader;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * Exports the verdicts of the applications. The label for the namespace is {@code registry_namespace}, because
 * Prometheus sets the label {@code namespace} itself in Kubernetes.
 */
record VerdictMetrics(Verdicts verdicts, RegistryReader reader) implements MetricGroup {
    static final int MOST_APPLICATIONS = 1_000;

    private static final String NAMESPACE = "registry_namespace";
    private static final String APPLICATION = "application";

    @Override
    public void read(MetricPage page) {
        Metric up = page.gauge(
                "registry_application_up_instances",
                "Healthy instances, for up to " + MOST_APPLICATIONS + " applications, those in trouble first",
                NAMESPACE,
                APPLICATION);
        Metric held = page.gauge(
                "registry_application_held_instances",
                "Held instances that are UP, if there are any",
                NAMESPACE,
                APPLICATION);
        Metric skipped = page.gauge(
                "registry_application_skipped_instances",
                "Held instances that receive no traffic, if there are any",
                NAMESPACE,
                APPLICATION);
        Metric trouble = page.gauge(
                "registry_application_verdict",
                "1 for each application that is not healthy",
                NAMESPACE,
                APPLICATION,
                "verdict");
        Metric failover = page.gauge(
                "registry_application_failover",
                "1 for each application that has failed over to a remote or namespace",
                NAMESPACE,
                APPLICATION,
                "origin",
                "kind");
        Set<StoredName> stopped = new LinkedHashSet<>(verdicts.remembered());
        NavigableSet<ApplicationVerdict> worst = new TreeSet<>(ApplicationVerdict.WORST_FIRST);
        LongAdder omitted = new LongAdder();
        verdicts.unsorted()
                .filter(each -> page.shows(each.application().namespace()))
                .forEach(each -> {
                    stopped.remove(each.application());
                    worst.add(each);
                    if (worst.size() > MOST_APPLICATIONS) {
                        worst.pollLast();
                        omitted.increment();
                    }
                });
        for (ApplicationVerdict each : worst) {
            String namespace = each.application().namespace().name();
            String name = each.application().shown();
            up.add(each.up(), namespace, name);
            if (each.held() > 0) {
                held.add(each.held(), namespace, name);
            }
            if (each.skipped() > 0) {
                skipped.add(each.skipped(), namespace, name);
            }
            if (each.verdict().isTrouble()) {
                trouble.add(1, namespace, name, each.verdict().name().toLowerCase(Locale.ROOT));
            }
            Namespace origin = each.fallback();
            if (origin != null) {
                failover.add(1, namespace, name, origin.name(), reader.isRemote(origin) ? "remote" : "namespace");
            }
        }
        stopped.stream()
                .filter(each -> page.shows(each.namespace()))
                .limit(MOST_APPLICATIONS - worst.size())
                .forEach(each -> up.add(0, each.namespace().name(), each.shown()));
        page.gauge(
                        "registry_applications_omitted",
                        "Applications beyond the limit of registry_application_up_instances")
                .add(omitted.sum());
        page.counter(
                        "registry_applications_forgotten_total",
                        "Applications whose outage history was dropped for lack of memory")
                .add(verdicts.forgotten());
        addFailovers(page);
    }

    private void addFailovers(MetricPage page) {
        Metric metric = page.gauge(
                "registry_failover_applications", "Applications that have failed over", "namespace", "origin");
        verdicts.failovers().stream()
                .collect(Collectors.groupingBy(
                        each -> List.of(each.namespace(), each.origin()), LinkedHashMap::new, Collectors.counting()))
                .forEach((labels, count) -> metric.add(count, labels.get(0), labels.get(1)));
    }
}
