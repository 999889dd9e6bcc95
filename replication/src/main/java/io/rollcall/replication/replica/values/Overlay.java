package io.rollcall.replication.replica.values;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import java.util.LinkedHashMap;
import java.util.Map;

/** Applies an operator's values on top of an instance's metadata, and reads the resulting weight. Pure functions. */
public final class Overlay {
    private Overlay() {}

    public static Instance apply(Instance instance, ValueEdit edit) {
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        metadata.keySet().removeAll(edit.removed());
        metadata.putAll(edit.set());
        metadata.remove(OperatorValue.LINGERING_STATUS);
        return instance.withMetadata(metadata);
    }

    /** Whether the operator's weight, or else the Nacos weight, is 0. The metadata entry {@code weight} is ignored. */
    public static boolean hasWeightZero(Map<String, String> metadata) {
        String weight = metadata.getOrDefault(Destination.OPERATOR_WEIGHT, metadata.get(Destination.NACOS_WEIGHT));
        return weight != null && Destination.registeredWeight(Map.of(Destination.WEIGHT, weight)) == 0;
    }

    /** Parses only statements with a weight below 1. */
    public static boolean hasWeightZero(EncodedInstance statement) {
        return Marks.contains(statement, ".weight\":\"0")
                && hasWeightZero(statement.instance().metadata());
    }
}
