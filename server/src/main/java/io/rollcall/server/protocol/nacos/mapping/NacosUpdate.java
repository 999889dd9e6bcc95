package io.rollcall.server.protocol.nacos.mapping;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A change of a registered instance. Fields that it does not name keep their values.
 *
 * @param added metadata that replaces entries of the same name
 * @param removed the names of metadata
 */
public record NacosUpdate(
        @Nullable Double weight,
        @Nullable Boolean healthy,
        @Nullable Boolean enabled,
        Map<String, String> added,
        Set<String> removed) {

    /** Reads the parameters of an HTTP request. */
    public static NacosUpdate read(Fields fields) {
        NacosInstance named = NacosJson.read(fields);
        return new NacosUpdate(
                fields.has("weight") ? named.weight() : null,
                fields.has("healthy") ? named.healthy() : null,
                (fields.has("enabled") || fields.has("enable")) ? named.enabled() : null,
                named.metadata(),
                Set.of());
    }

    public static NacosUpdate ofHealth(boolean healthy) {
        return new NacosUpdate(null, healthy, null, Map.of(), Set.of());
    }

    public static NacosUpdate ofMetadata(Map<String, String> added, Set<String> removed) {
        return new NacosUpdate(null, null, null, added, removed);
    }

    /** Whether it names more than the health. */
    public boolean isOfOperator() {
        return weight != null || enabled != null || !added.isEmpty() || !removed.isEmpty();
    }

    /**
     * Returns the part of this update that changes the metadata {@code secure}, which decides whether the instance's
     * port is secure. Empty if that entry does not change.
     */
    public Optional<NacosUpdate> ofPort(NacosInstance before) {
        String name = InstanceMapping.SECURE;
        String after = applyTo(before).metadata().get(name);
        if (Objects.equals(after, before.metadata().get(name))) {
            return Optional.empty();
        }
        return Optional.of(ofMetadata(after == null ? Map.of() : Map.of(name, after), Set.of(name)));
    }

    NacosInstance applyTo(NacosInstance before) {
        Map<String, String> metadata = new LinkedHashMap<>(before.metadata());
        metadata.keySet().removeAll(removed);
        metadata.putAll(added);
        return new NacosInstance(
                before.ip(),
                before.port(),
                before.cluster(),
                weight == null ? before.weight() : weight,
                healthy == null ? before.healthy() : healthy,
                enabled == null ? before.enabled() : enabled,
                before.ephemeral(),
                metadata);
    }
}
