package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.drains.Target;
import io.rollcall.server.registry.drains.TargetIndex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The maintenance rules that name a host, for one borrowing namespace. Its fallbacks offer no instance that they match.
 * Immutable.
 *
 * @param namespace {@link Target#ALL} for the namespaces without such rules of their own
 */
record HostRules(String namespace, TargetIndex index) {
    static final HostRules NONE = new HostRules(Target.ALL, TargetIndex.EMPTY);

    /** Returns the rules by their {@link #namespace}. */
    static Map<String, HostRules> of(Set<Target> targets) {
        TargetIndex index = new TargetIndex(targets);
        return targets.stream()
                .map(Target::namespace)
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> new HostRules(name, index)));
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
