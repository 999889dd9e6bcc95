package io.rollcall.replication.replica.values;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lays values over an instance. Eureka clients know no weights, so the weight 0 takes an instance out of service, and
 * the weight in force decides that. Pure functions.
 */
public final class Overlay {

    /** Metadata, always {@code false}, that keeps a flag which the status OUT_OF_SERVICE of the weight 0 hides. */
    public static final String HEALTHY = "nacos.healthy";

    public static final String ENABLED = "nacos.enabled";

    private Overlay() {}

    public static Instance apply(Instance instance, List<OperatorValue> values) {
        Map<String, String> pairs = new LinkedHashMap<>();
        values.forEach(value -> pairs.put(value.name(), value.text()));
        return values.isEmpty() ? instance : apply(instance, new ValueEdit(pairs, Set.of(), false));
    }

    /** Returns the instance with the edited metadata, and with the status that its weight then gives it. */
    public static Instance apply(Instance instance, ValueEdit edit) {
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        InstanceStatus status = instance.status();
        if (status != InstanceStatus.OUT_OF_SERVICE) {
            // Eureka's removal of an override has replaced the report that these flags belonged to.
            metadata.keySet().removeAll(Set.of(HEALTHY, ENABLED));
        }
        if (status == InstanceStatus.OUT_OF_SERVICE && hasWeightZero(metadata) && metadata.remove(ENABLED) == null) {
            status = metadata.remove(HEALTHY) == null ? InstanceStatus.UP : InstanceStatus.DOWN;
        }
        metadata.keySet().removeAll(edit.removed());
        metadata.putAll(edit.set());
        metadata.remove(OperatorValue.LINGERING_STATUS);
        if (hasWeightZero(metadata)) {
            if (status == InstanceStatus.OUT_OF_SERVICE) {
                metadata.put(ENABLED, "false");
            } else if (status == InstanceStatus.UP) {
                status = InstanceStatus.OUT_OF_SERVICE;
            } else if (status == InstanceStatus.DOWN) {
                status = InstanceStatus.OUT_OF_SERVICE;
                metadata.put(HEALTHY, "false");
            }
        }
        return instance.withMetadata(metadata).withStatus(status);
    }

    /** A weight of 0 that another client than one of Nacos has registered leaves the status alone. */
    public static boolean hasWeightZero(Map<String, String> metadata) {
        String weight = metadata.getOrDefault(Destination.OPERATOR_WEIGHT, metadata.get(Destination.NACOS_WEIGHT));
        return weight != null && Destination.registeredWeight(Map.of(Destination.WEIGHT, weight)) == 0;
    }

    /** Parses only statements with a weight below 1. */
    public static boolean hasWeightZero(EncodedInstance statement) {
        return Marks.contains(statement, ".weight\":\"0")
                && hasWeightZero(statement.instance().metadata());
    }

    /** Whether an instance is both out of service and unhealthy, which one status cannot say. */
    public static boolean hidesDown(EncodedInstance statement) {
        return statement.status() == InstanceStatus.OUT_OF_SERVICE
                && Marks.find(statement, HEALTHY).isPresent();
    }
}
