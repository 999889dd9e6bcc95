package io.rollcall.server.registry.selectors;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The instances that a rule covers. A table has at most one row for each target.
 *
 * @param conditions the normalized value that each named field must have. An unknown name matches no instance
 * @param namespace a name, or {@link #ALL}
 */
public record RuleTarget(Map<String, String> conditions, String namespace) {
    public static final String ALL = "*";

    public static final String APP = "app";
    public static final String ID = "id";
    public static final String HOST = "host";
    public static final String ZONE = "zone";

    /** The prefix of a condition on metadata. */
    public static final String METADATA = "metadata.";

    public RuleTarget {
        conditions = Map.copyOf(conditions);
        if (conditions.values().stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("a condition has no value");
        }
    }

    public RuleTarget(String host, String namespace) {
        this(Map.of(HOST, host), namespace);
    }

    /** A host name or an IP address; empty if the rule names none. */
    public String host() {
        return conditions.getOrDefault(HOST, "");
    }

    public boolean isWholeHost() {
        return conditions.size() == 1 && conditions.containsKey(HOST);
    }

    /** A target that names an application is never {@link #isEverywhere everywhere}. */
    public Optional<StoredName> application() {
        return Optional.ofNullable(conditions.get(APP)).map(app -> StoredName.of(new Namespace(namespace), app));
    }

    public Optional<InstanceKey> instance() {
        return Optional.ofNullable(conditions.get(ID))
                .flatMap(id -> application().map(app -> new InstanceKey(app.text(), id)));
    }

    public boolean isEverywhere() {
        return namespace.equals(ALL);
    }

    public boolean covers(Namespace other) {
        return isEverywhere() || namespace.equals(other.name());
    }

    public RuleTarget in(String otherNamespace) {
        return new RuleTarget(conditions, otherNamespace);
    }

    /** The names and values of the conditions, in turn. */
    public String conditionsText() {
        return EncodedWords.join(new TreeMap<>(conditions)
                .entrySet().stream().flatMap(condition -> Stream.of(condition.getKey(), condition.getValue())));
    }

    /** Throws IllegalArgumentException for a malformed text. */
    public static RuleTarget parse(String conditionsText, String namespace) {
        Map<String, String> conditions = new HashMap<>();
        EncodedWords.groups(conditionsText, 2).forEach(pair -> conditions.put(pair.get(0), pair.get(1)));
        if (conditions.isEmpty() || (conditions.containsKey(APP) && namespace.equals(ALL))) {

            throw new IllegalArgumentException("a rule has no valid selector");
        }
        return new RuleTarget(conditions, namespace);
    }

    @Override
    public String toString() {
        return conditionsText() + " in namespace " + namespace;
    }
}
