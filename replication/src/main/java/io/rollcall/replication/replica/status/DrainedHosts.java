package io.rollcall.replication.replica.status;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The instances that maintenance rules cover. No record contains this state.
 *
 * @param covers tests a statement without an operator's values
 * @param mayDiffer false if the previous rules gave the same result for an instance, so that its statement needs no test
 * @param digest equal at nodes with the same drains; 0 if there have been none
 */
public record DrainedHosts(
        BiPredicate<InstanceKey, EncodedInstance> covers, Predicate<InstanceKey> mayDiffer, long digest) {
    public static final DrainedHosts NONE = new DrainedHosts((key, statement) -> false, key -> false, 0);
}
