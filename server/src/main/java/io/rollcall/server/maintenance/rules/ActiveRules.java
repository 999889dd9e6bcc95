package io.rollcall.server.maintenance.rules;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.RuleCoverage;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.selectors.TargetIndex;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rules that apply at this node. Any thread may read; the monitor of {@link Rulebook} guards the changes. */
public final class ActiveRules {
    private static final Logger log = LoggerFactory.getLogger(ActiveRules.class);

    private static final Comparator<MaintenanceRule> ORDER = Comparator.comparing(
                    (MaintenanceRule rule) -> rule.target().host())
            .thenComparing(rule -> rule.target().namespace())
            .thenComparingLong(MaintenanceRule::stamp);

    private final Lists lists;
    private final Map<RuleTarget, Long> activations = new ConcurrentHashMap<>();
    private volatile Map<RuleTarget, MaintenanceRule> rules = Map.of();
    private volatile TargetIndex index = TargetIndex.EMPTY;
    private long lastActivation;

    /** A hash of the targets of {@link RuleTable#MAINTENANCE}; 0 without any. */
    private long targetDigest;

    private long publishedDigest;

    /** Applies the rules to all lists of the node before it returns. */
    @FunctionalInterface
    public interface Lists {
        void apply(RuleCoverage covered, Set<RuleTarget> targets);
    }

    ActiveRules(Lists lists) {
        this.lists = lists;
    }

    /** Sorted by host. */
    public List<MaintenanceRule> all() {
        return rules.values().stream().sorted(ORDER).toList();
    }

    public List<MaintenanceRule> ofWholeHosts() {
        return all().stream().filter(rule -> rule.target().isWholeHost()).toList();
    }

    /** The rules with these conditions, in any namespace. */
    public List<MaintenanceRule> withConditionsOf(RuleTarget target) {
        return rules.values().stream()
                .filter(rule -> rule.target().conditions().equals(target.conditions()))
                .sorted(ORDER)
                .toList();
    }

    public Optional<MaintenanceRule> find(RuleTarget target) {
        return Optional.ofNullable(rules.get(target));
    }

    /** Finds the rules for an instance without an operator's values. */
    public List<MaintenanceRule> covering(LiveInstance registered) {
        return index.matching(registered.key(), registered.encoded()).stream()
                .flatMap(target -> find(target).stream())
                .toList();
    }

    /**
     * Returns a number that changes whenever a rule begins to apply here. It is 0 if the rule applied before the node's
     * first read, and empty unless the lists have the rule.
     */
    public Optional<Long> activation(RuleTarget target) {
        return Optional.ofNullable(activations.get(target));
    }

    void precedeReads() {
        activations.replaceAll((target, number) -> 0L);
    }

    /** Watchers that resume with another digest get a snapshot. {@code hostDigest} is the part of the rules for hosts. */
    void replace(Map<RuleTarget, MaintenanceRule> next, long hostDigest, long now) {
        List<RuleTarget> begun = missing(next, rules);
        List<RuleTarget> ended = missing(rules, next);
        List<RuleTarget> changed = Stream.concat(begun.stream(), ended.stream()).toList();
        ended.forEach(activations::remove);
        rules = next;
        if (!changed.isEmpty()) {
            index = new TargetIndex(next.keySet());
        }
        for (RuleTarget target : changed) {
            targetDigest ^= target.isWholeHost() ? 0 : MaintenanceRule.hash(target.toString());
            log.info("the maintenance of {} {} at this node", target, next.containsKey(target) ? "begins" : "ends");
        }
        if (!changed.isEmpty() || hostDigest + targetDigest != publishedDigest) {
            publishedDigest = hostDigest + targetDigest;
            lists.apply(
                    new RuleCoverage(index::matches, new TargetIndex(changed)::matches, publishedDigest),
                    next.keySet());
        }
        if (!begun.isEmpty()) {
            lastActivation = Math.max(now, lastActivation + 1);
            begun.forEach(target -> activations.put(target, lastActivation));
        }
    }

    private static List<RuleTarget> missing(
            Map<RuleTarget, MaintenanceRule> some, Map<RuleTarget, MaintenanceRule> others) {
        return some.keySet().stream()
                .filter(target -> !others.containsKey(target))
                .toList();
    }

    long bytes() {
        return TargetIndex.CONDITION_BYTES
                * rules.keySet().stream()
                        .mapToLong(target -> target.conditions().size())
                        .sum();
    }
}
