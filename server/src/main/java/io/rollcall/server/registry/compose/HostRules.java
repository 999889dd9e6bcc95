package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.selectors.TargetIndex;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The maintenance rules that name a host, for one borrowing namespace. Its fallbacks offer no instance that they match.
 * Immutable.
 *
 * @param namespace {@link RuleTarget#ALL} for the namespaces without such rules of their own
 */
record HostRules(String namespace, Set<RuleTarget> targets, TargetIndex index) {
    static final HostRules NONE = new HostRules(RuleTarget.ALL, Set.of(), TargetIndex.EMPTY);

    /** Returns the rules by their {@link #namespace}. It reuses unchanged ones, so that their layers have nothing to do. */
    static Map<String, HostRules> of(Set<RuleTarget> all, Map<String, HostRules> before) {
        Map<String, List<RuleTarget>> byNamespace = all.stream().collect(Collectors.groupingBy(RuleTarget::namespace));
        Map<String, HostRules> next = new HashMap<>();
        byNamespace.forEach((name, own) -> {
            Set<RuleTarget> targets = new HashSet<>(own);
            targets.addAll(byNamespace.getOrDefault(RuleTarget.ALL, List.of()));
            HostRules known = before.getOrDefault(name, NONE);
            next.put(
                    name,
                    known.targets.equals(targets) ? known : new HostRules(name, targets, new TargetIndex(targets)));
        });
        return next;
    }

    boolean areShared() {
        return namespace.equals(RuleTarget.ALL);
    }

    Set<InstanceKey> matches(List<Source> fallbacks) {
        if (index.isEmpty()) {
            return Set.of();
        }
        return fallbacks.stream()
                .flatMap(fallback -> fallback.application().instances().stream())
                .filter(each -> index.matchesIn(namespace, each.key(), each.encoded()))
                .map(LiveInstance::key)
                .collect(Collectors.toUnmodifiableSet());
    }
}
