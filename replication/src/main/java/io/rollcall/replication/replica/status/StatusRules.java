package io.rollcall.replication.replica.status;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Overlay;
import io.rollcall.replication.replica.values.ValueEdit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Computes the status that callers see, for every kind of instance. */
public final class StatusRules {

    /**
     * Metadata key, set only to {@code false}. It records that an instance is unhealthy while its weight of 0 forces
     * the status OUT_OF_SERVICE.
     */
    public static final String HEALTHY = "nacos.healthy";

    public static final String ENABLED = "nacos.enabled";

    private StatusRules() {}

    /**
     * The table in docs/internals/status.md#precedence.
     *
     * @param statement with the operator's values, if they are to count
     * @param health the health status of a health check; null if there is none
     */
    public static InstanceStatus shown(
            EncodedInstance statement, @Nullable InstanceStatus override, @Nullable InstanceStatus health) {
        InstanceStatus stated = statement.status();
        if (!stated.yieldsToOverride()) {
            return stated;
        }
        if (override != null && override != UP) {
            return override;
        }
        if (Overlay.hasWeightZero(statement)) {
            return OUT_OF_SERVICE;
        }
        if (override == UP) {
            return stated == OUT_OF_SERVICE && Marks.find(statement, HEALTHY).isPresent() ? DOWN : UP;
        }
        return stated == UP && health == DOWN ? DOWN : stated;
    }

    public static Instance withValues(Instance instance, List<OperatorValue> values) {
        Map<String, String> pairs = new LinkedHashMap<>();
        values.forEach(value -> pairs.put(value.name(), value.text()));
        return values.isEmpty() ? instance : withValues(instance, new ValueEdit(pairs, Set.of(), false));
    }

    /** Applies an edit to an instance. Eureka clients know no weights, so a weight of 0 becomes OUT_OF_SERVICE. */
    public static Instance withValues(Instance instance, ValueEdit edit) {
        Instance edited = Overlay.apply(ignoringWeight(instance), edit);
        if (!Overlay.hasWeightZero(edited.metadata())) {
            return edited;
        }
        return switch (edited.status()) {
            case UP -> edited.withStatus(OUT_OF_SERVICE);
            case DOWN -> edited.withStatus(OUT_OF_SERVICE).withMoreMetadata(Map.of(HEALTHY, "false"));
            case OUT_OF_SERVICE -> edited.withMoreMetadata(Map.of(ENABLED, "false"));
            default -> edited;
        };
    }

    /**
     * If the instance is OUT_OF_SERVICE only because its weight is 0, restores the status that it would otherwise have.
     */
    private static Instance ignoringWeight(Instance instance) {
        Map<String, String> metadata = instance.metadata();
        if (instance.status() != OUT_OF_SERVICE) {
            // Drop the Nacos flags. They are outdated if the removal of an override through the Eureka API has replaced
            // the status.
            return Marks.without(instance, Set.of(HEALTHY, ENABLED));
        }
        if (!Overlay.hasWeightZero(metadata)) {
            return instance;
        }
        return metadata.containsKey(ENABLED)
                ? Marks.without(instance, Set.of(ENABLED))
                : Marks.without(instance, Set.of(HEALTHY)).withStatus(metadata.containsKey(HEALTHY) ? DOWN : UP);
    }
}
