package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.persistent.PersistentEntries;
import java.util.Map;

/** The health checks of persistent entries. */
record HealthCheckMetrics(PersistentEntries entries) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric probes = page.counter("registry_probes_total", "Health checks that this node started");
        Metric results = page.counter(
                "registry_probe_results_total",
                "Results of health checks; the node could not run those that are untried",
                "result");
        Metric healthStatuses =
                page.counter("registry_probe_verdicts_total", "Changes of health that this node published");
        Metric problems = page.counter(
                "registry_probe_problems_total",
                "Health checks that health.allow forbade (refused), that were delayed (overdue) or that"
                        + " could not run (untried)",
                "problem");
        Map<String, Long> counters = entries.counters();
        if (!counters.isEmpty()) {
            probes.add(counters.getOrDefault("health.dial", 0L));
            for (String result : new String[] {"good", "bad", "untried"}) {
                results.add(counters.getOrDefault("health." + result, 0L), result);
            }
            healthStatuses.add(counters.getOrDefault("health.told", 0L));
            for (String problem : new String[] {"refused", "overdue", "untried"}) {
                problems.add(counters.getOrDefault("health." + problem, 0L), problem);
            }
        }
    }
}
