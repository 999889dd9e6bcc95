package io.rollcall.server.registry;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.WritableText;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.config.checks.CheckSpec;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks what an operator sets, for every protocol. Bad input causes an {@link InvalidInstanceException}. */
public final class ValueRules {

    private ValueRules() {}

    /**
     * Creates an edit that sets and removes metadata. If {@code isOfNacos} is true, the values stay for a minute after
     * their instance is removed, and they may include the settings of a health check.
     */
    public static ValueEdit metadata(Map<String, String> set, Set<String> removed, boolean isOfNacos) {
        Stream.concat(set.keySet().stream(), removed.stream())
                .filter(name -> !(isOfNacos && CheckSpec.isSetting(name)))
                .forEach(ReservedMetadata::requireNameOfValue);
        WritableText.requirePairs("metadata", set);
        return new ValueEdit(set, removed, isOfNacos);
    }

    /** The same edit, which also sets the weight. */
    public static ValueEdit withWeight(ValueEdit edit, double weight) {
        if (!(weight >= 0 && weight <= Destination.MAX_WEIGHT)) {
            throw new InvalidInstanceException(
                    "weight is " + weight + "; use a number from 0 to " + (int) Destination.MAX_WEIGHT);
        }
        Map<String, String> set = new LinkedHashMap<>(edit.set());
        set.put(
                Destination.OPERATOR_WEIGHT,
                BigDecimal.valueOf(weight).stripTrailingZeros().toPlainString());
        return new ValueEdit(set, edit.removed(), edit.lingers());
    }

    /** Returns the edit that sets a weight, or removes it if the text is {@code none}. */
    public static ValueEdit parseWeight(String text) {
        try {
            return text.equalsIgnoreCase("none")
                    ? withoutWeight(ValueEdit.NONE)
                    : withWeight(ValueEdit.NONE, Double.parseDouble(text));
        } catch (NumberFormatException noNumber) {
            throw new InvalidInstanceException("weight is '" + Excerpt.of(text) + "'; use a number or none");
        }
    }

    /** The same edit, which also removes the weight. */
    public static ValueEdit withoutWeight(ValueEdit edit) {
        return edit.removing(Set.of(Destination.OPERATOR_WEIGHT));
    }

    /** If an imported instance has an operator's weight, undoes the effect of that weight on its status. */
    static RegisteredInstance asReported(RegisteredInstance incoming) {
        return importedWeight(incoming).isPresent()
                ? new RegisteredInstance(
                        StatusRules.withValues(incoming.instance(), withoutWeight(ValueEdit.NONE)),
                        incoming.registration())
                : incoming;
    }

    /** Returns an edit that restores the operator's weight of an imported instance; empty if it had none. */
    static Optional<ValueEdit> importedWeight(RegisteredInstance incoming) {
        return Optional.of(incoming)
                .filter(ImportMark::isOn)
                .map(imported -> imported.instance().metadata().get(Destination.OPERATOR_WEIGHT))
                .flatMap(ValueRules::ofWeight);
    }

    /**
     * Converts the metadata {@code rollcall.weight} to an edit. An empty text or {@code none} removes the weight.
     * Returns no edit if the text is invalid.
     */
    static Optional<ValueEdit> ofWeight(String text) {
        try {
            return Optional.of(
                    text.isEmpty() || text.equals("none")
                            ? withoutWeight(ValueEdit.NONE)
                            : withWeight(ValueEdit.NONE, Math.min(Double.parseDouble(text), Destination.MAX_WEIGHT)));
        } catch (NumberFormatException | InvalidInstanceException invalid) {
            return Optional.empty();
        }
    }
}
