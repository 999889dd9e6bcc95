package io.rollcall.replication.replica.status;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import java.util.function.BiPredicate;

/**
 * The hosts whose instances get no calls. No record contains this state.
 *
 * @param digest equal at nodes with the same drains; 0 if there have been none
 */
public record DrainedHosts(BiPredicate<InstanceKey, EncodedInstance> covers, long digest) {
    public static final DrainedHosts NONE = new DrainedHosts((key, statement) -> false, 0);
}
