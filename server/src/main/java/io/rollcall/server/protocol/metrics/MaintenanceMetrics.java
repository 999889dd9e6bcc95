package io.rollcall.server.protocol.metrics;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.maintenance.Maintenance;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Exports the maintenance rules. */
record MaintenanceMetrics(Maintenance maintenance) implements MetricGroup {
    private static final int MOST_DRAINS = 1_000;

    @Override
    public void read(MetricPage page) {
        Predicate<RuleTarget> isShown =
                target -> target.isEverywhere() || page.shows(new Namespace(target.namespace()));
        Metric drained = page.gauge(
                "registry_host_drained",
                "1 for each maintenance rule for a whole host, up to " + MOST_DRAINS
                        + "; the namespace * stands for all",
                "registry_namespace",
                "host");
        maintenance.rules().active().ofWholeHosts().stream()
                .map(MaintenanceRule::target)
                .filter(isShown)
                .limit(MOST_DRAINS)
                .forEach(target -> drained.add(1, target.namespace(), target.host()));

        Metric rules = page.gauge(
                "registry_maintenance_rules",
                "Maintenance rules that apply now; the namespace * stands for all",
                "registry_namespace");
        maintenance.rules().active().all().stream()
                .map(MaintenanceRule::target)
                .filter(isShown)
                .collect(Collectors.groupingBy(RuleTarget::namespace, TreeMap::new, Collectors.counting()))
                .forEach((namespace, count) -> rules.add(count, namespace));

        Metric age = page.gauge(
                "registry_maintenance_age_seconds",
                "Age of the oldest rule that covers an instance and has no time limit, apart from blue-green standbys",
                "registry_namespace");
        maintenance.ages().entrySet().stream()
                .filter(each -> isShown.test(each.getKey()))
                .collect(Collectors.toMap(
                        each -> each.getKey().namespace(),
                        each -> each.getValue().toSeconds(),
                        Math::max,
                        TreeMap::new))
                .forEach((namespace, seconds) -> age.add(seconds, namespace));
    }
}
