package io.rollcall.server.registry;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.WritableText;
import io.rollcall.replication.replica.values.ValueEdit;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks what an operator sets, for every protocol. Each method throws {@link InvalidInstanceException}. */
public final class ValueRules {

    private ValueRules() {}

    /** An edit that sets and removes metadata. */
    public static ValueEdit metadata(Map<String, String> set, Set<String> removed, boolean lingers) {
        Stream.concat(set.keySet().stream(), removed.stream()).forEach(ReservedMetadata::requireNameOfValue);
        WritableText.requirePairs("metadata", set);
        return new ValueEdit(set, removed, lingers);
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

    /** The same edit, which also removes the weight. */
    public static ValueEdit withoutWeight(ValueEdit edit) {
        Set<String> removed = new HashSet<>(edit.removed());
        removed.add(Destination.OPERATOR_WEIGHT);
        return new ValueEdit(edit.set(), removed, edit.lingers());
    }
}
