package io.rollcall.server.protocol.metrics;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.verdict.ApplicationVerdict;
import io.rollcall.server.registry.verdict.Verdicts;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** The verdicts of the applications. Prometheus sets the label {@code namespace} itself in Kubernetes, so ours has another name. */
record VerdictMetrics(Verdicts verdicts, RegistryReader reader) implements MetricGroup {
    static final int MOST_APPLICATIONS = 1_000;

    private static final String NAMESPACE = "registry_namespace";
    private static final String APPLICATION = "application";

    @Override
    public void read(MetricPage page) {
        Metric up = page.gauge(
                "registry_application_up_instances",
                "Instances that are UP and not held, for " + MOST_APPLICATIONS
                        + " applications, those in trouble first",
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
                "1 for each application that has failed over, to the kind remote or namespace",
                NAMESPACE,
                APPLICATION,
                "origin",
                "kind");
        Set<StoredName> seen = new HashSet<>();
        Predicate<StoredName> admits =
                name -> page.shows(name.namespace()) && seen.add(name) && seen.size() <= MOST_APPLICATIONS;
        for (ApplicationVerdict each : verdicts.all()) {
            if (!admits.test(each.application())) {
                continue;
            }
            String namespace = each.application().namespace().name();
            String name = each.application().shown();
            up.add(each.up(), namespace, name);
            if (each.verdict().isTrouble()) {
                trouble.add(1, namespace, name, each.verdict().name().toLowerCase(Locale.ROOT));
            }
            Namespace origin = each.fallback();
            if (origin != null) {
                failover.add(1, namespace, name, origin.name(), reader.isRemote(origin) ? "remote" : "namespace");
            }
        }
        for (StoredName stopped : verdicts.remembered()) {
            if (admits.test(stopped)) {
                up.add(0, stopped.namespace().name(), stopped.shown());
            }
        }
        page.gauge(
                        "registry_applications_omitted",
                        "Applications beyond the limit of registry_application_up_instances")
                .add(Math.max(0, seen.size() - MOST_APPLICATIONS));
        page.counter(
                        "registry_applications_forgotten_total",
                        "Stopped or troubled applications whose past was dropped for lack of memory")
                .add(verdicts.forgotten());
    }
}
