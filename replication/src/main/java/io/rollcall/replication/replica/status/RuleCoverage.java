package io.rollcall.replication.replica.status;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import java.util.function.BiPredicate;

/**
 * The instances that maintenance rules cover. No record contains this state.
 *
 * @param covers tests a statement without an operator's values
 * @param mayDiffer the same for only the rules that have just begun or ended, which is cheaper
 * @param digest equal at nodes with the same drains; 0 if there have been none
 */
public record RuleCoverage(
        BiPredicate<InstanceKey, EncodedInstance> covers,
        BiPredicate<InstanceKey, EncodedInstance> mayDiffer,
        long digest) {
    public static final RuleCoverage NONE = new RuleCoverage((key, statement) -> false, (key, statement) -> false, 0);

    public boolean changes(InstanceKey key, EncodedInstance statement, boolean wasCovered) {
        return mayDiffer.test(key, statement) && covers.test(key, statement) != wasCovered;
    }
}
