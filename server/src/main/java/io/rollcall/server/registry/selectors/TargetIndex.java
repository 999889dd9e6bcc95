package io.rollcall.server.registry.selectors;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.network.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the targets that match an instance. It is a trie of their conditions, so targets that do not match cost no time.
 * Immutable.
 */
public final class TargetIndex {
    public static final TargetIndex EMPTY = new TargetIndex(List.of());

    /** The estimated heap for each condition of a target. */
    public static final int CONDITION_BYTES = 300;

    private final Map<String, Branch> byNamespace = new HashMap<>();

    public TargetIndex(Collection<RuleTarget> targets) {
        for (RuleTarget target : targets) {
            Branch branch = byNamespace.computeIfAbsent(target.namespace(), first -> new Branch());
            // The application sorts first, so a search reads no statement for the rules of other applications.
            for (var condition : new TreeMap<>(target.conditions()).entrySet()) {
                branch = branch.child(condition.getKey(), condition.getValue());
            }
            branch.target = target;
        }
    }

    public boolean isEmpty() {
        return byNamespace.isEmpty();
    }

    public boolean matches(InstanceKey key, EncodedInstance statement) {
        return !isEmpty() && matchesIn(Namespace.of(key).name(), key, statement);
    }

    /** Tests an instance as if it belonged to this namespace. */
    public boolean matchesIn(String namespace, InstanceKey key, EncodedInstance statement) {
        return search(namespace, new Search(key, new StatementFields(statement), any -> true));
    }

    public List<RuleTarget> matching(InstanceKey key, EncodedInstance statement) {
        List<RuleTarget> found = new ArrayList<>();
        search(Namespace.of(key).name(), new Search(key, new StatementFields(statement), target -> {
            found.add(target);
            return false;
        }));
        return found;
    }

    private boolean search(String namespace, Search search) {
        return search.visit(byNamespace.get(RuleTarget.ALL)) || search.visit(byNamespace.get(namespace));
    }

    /** The maps lead from the name and the value of a further condition to its branch. */
    private static final class Branch {
        private final Map<String, Map<String, Branch>> byField = new LinkedHashMap<>(2);
        private final Map<String, Map<String, Branch>> byMetadata = new HashMap<>(2);
        private @Nullable RuleTarget target;

        Branch child(String name, String value) {
            boolean isMetadata = name.startsWith(RuleTarget.METADATA);
            return (isMetadata ? byMetadata : byField)
                    .computeIfAbsent(
                            isMetadata ? name.substring(RuleTarget.METADATA.length()) : name, first -> new HashMap<>(2))
                    .computeIfAbsent(value, first -> new Branch());
        }
    }

    /** Visits the matching targets until {@code stopsAt} accepts one. Each method returns whether it did. */
    private record Search(InstanceKey key, StatementFields fields, Predicate<RuleTarget> stopsAt) {
        boolean visit(@Nullable Branch branch) {
            if (branch == null) {
                return false;
            }
            if (branch.target != null && stopsAt.test(branch.target)) {
                return true;
            }
            for (var field : branch.byField.entrySet()) {
                if (visitField(field.getKey(), field.getValue())) {
                    return true;
                }
            }
            return !branch.byMetadata.isEmpty() && visitMetadata(branch.byMetadata);
        }

        private boolean visitField(String name, Map<String, Branch> byValue) {
            return switch (name) {
                case RuleTarget.APP -> visit(byValue.get(Namespace.shown(key.app())));
                case RuleTarget.ID -> visit(byValue.get(key.id()));
                case RuleTarget.ZONE -> visit(byValue.get(fields.zone()));
                case RuleTarget.HOST -> {
                    Placement hosts = fields.hosts();
                    yield visit(byValue.get(hosts.hostName()))
                            || (!hosts.ipAddr().equals(hosts.hostName()) && visit(byValue.get(hosts.ipAddr())));
                }
                default -> false;
            };
        }

        private boolean visitMetadata(Map<String, Map<String, Branch>> byKey) {
            for (var pair : fields.metadata()) {
                Map<String, Branch> byValue = byKey.get(pair.getKey());
                if (byValue != null && visit(byValue.get(pair.getValue()))) {
                    return true;
                }
            }
            return false;
        }
    }
}
