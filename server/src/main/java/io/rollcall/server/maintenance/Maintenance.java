package io.rollcall.server.maintenance;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.liveness.crashes.SignsOfLife;
import io.rollcall.server.maintenance.documents.RuleDocuments;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.maintenance.hosts.RulePolicy;
import io.rollcall.server.maintenance.rounds.Coordinator;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.ClusterRules;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Wires the maintenance rules of one node: their tables, their exchange with the peers, and the requests. Thread-safe. */
public final class Maintenance {
    /** The alert RollcallMaintenanceForgotten has the same time. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofHours(6);

    private static final int MOST_NAMED = 10;

    private final MaintenanceParts parts;
    private final RulePolicy policy;
    private final Coordinator coordinator;

    public Maintenance(
            RegistryCore core,
            Config config,
            Environment environment,
            Supplier<Peers> peers,
            DeliveryTracker deliveries,
            SignsOfLife signs,
            UnsavedFiles unsaved) {
        Rulebook rules = new Rulebook(core.budget().heapBytes(), core::applyRules);
        core.budget().report(Share.REGISTRY, rules::bytes);
        ClusterRules cluster = new ClusterRules(core.registry(), rules, config, environment, peers, unsaved);
        parts = new MaintenanceParts(core, rules, cluster, peers, deliveries, signs, config, environment);
        policy = new RulePolicy(parts);
        coordinator = new Coordinator(parts);
    }

    /** Loads the files, and begins to answer the peers. Call it before the node listens. */
    public void load() {
        parts.cluster().load();
        coordinator.answerPeers();
    }

    public Rulebook rules() {
        return parts.rules();
    }

    public ClusterRules cluster() {
        return parts.cluster();
    }

    /** Runs {@code on} and {@code off}. */
    public Coordinator coordinator() {
        return coordinator;
    }

    /** The rules that cover an instance of this cluster. */
    public List<MaintenanceRule> rulesCovering(LiveInstance shown) {
        return parts.rulesCovering(shown);
    }

    /**
     * Lists the rules that a sender may see.
     *
     * @param sender null on a node without logins
     */
    public MaintenanceRuleDocument.Listing list(
            Namespace namespace, @Nullable Identity sender, Predicate<RuleTarget> showsAuthor) {
        Predicate<Namespace> mayRead = other -> sender == null || sender.mayRead(other);
        List<MaintenanceRule> rules = policy.visibleTo(sender);
        Map<RuleTarget, Integer> matches = rules.isEmpty() ? Map.of() : countMatches(mayRead);
        List<MaintenanceRuleDocument.Entry> entries = rules.stream()
                .map(rule -> new MaintenanceRuleDocument.Entry(
                        RuleDocuments.of(rule, showsAuthor.test(rule.target())),
                        matches.getOrDefault(rule.target(), 0),
                        expected(rule, mayRead)))
                .toList();
        RuleTarget anyHost = new RuleTarget("any", namespace.name());
        List<String> problems = new ArrayList<>(policy.problems(rules));
        rules.stream()
                .filter(rule -> rule.mayBeForgotten()
                        && matches.containsKey(rule.target())
                        && age(rule).compareTo(FORGOTTEN_AFTER) > 0)
                .limit(MOST_NAMED)
                .map(rule -> RuleDocuments.of(rule, false))
                .forEach(rule -> problems.add(
                        "The maintenance of " + rule.arguments() + rule.reasonNote() + " has kept instances out since "
                                + rule.since() + "; if it was forgotten, run " + rule.offCommand()));
        parts.rules()
                .nearlyFull(target -> RulePolicy.maySee(sender, target))
                .forEach(owner -> problems.add("Maintenance rules, also ended ones, nearly fill their memory for "
                        + owner + "; reuse selectors, such as --host in place of ids"));
        return new MaintenanceRuleDocument.Listing(
                entries,
                problems,
                coordinator.delay().toSeconds(),
                policy.refusal(namespace, policy.scope(anyHost, anyHost::equals))
                        .orElse(null));
    }

    /** The age of each rule that may have been forgotten, and that covers an instance. */
    public Map<RuleTarget, Duration> ages() {
        List<MaintenanceRule> open = rules().active().all().stream()
                .filter(MaintenanceRule::mayBeForgotten)
                .toList();
        Map<RuleTarget, Integer> matches = open.isEmpty() ? Map.of() : countMatches(any -> true);
        return open.stream()
                .filter(rule -> matches.containsKey(rule.target()))
                .collect(Collectors.toMap(MaintenanceRule::target, this::age));
    }

    private Duration age(MaintenanceRule rule) {
        return Duration.ofMillis(Math.max(0, parts.environment().wall().millis() - rule.stamp()));
    }

    private Map<RuleTarget, Integer> countMatches(Predicate<Namespace> mayRead) {
        return parts.reader().own().namespaces().keySet().stream()
                .filter(mayRead)
                .flatMap(new Inventory(parts.reader())::instances)
                .filter(LiveInstance::isInMaintenance)
                .flatMap(shown -> parts.rulesCovering(shown).stream())
                .collect(Collectors.toMap(MaintenanceRule::target, rule -> 1, Integer::sum));
    }

    private Map<String, Integer> expected(MaintenanceRule rule, Predicate<Namespace> mayRead) {
        Map<String, Integer> expected = new TreeMap<>();
        parts.rules().baseline(rule).orElse(Baseline.EMPTY).byApplication().forEach((app, counts) -> {
            int awaited = counts.running();
            if (awaited > 0 && mayRead.test(app.namespace())) {
                expected.put((app.namespace().isPublic() ? "" : app.namespace() + "/") + app.shown(), awaited);
            }
        });
        return expected;
    }
}
