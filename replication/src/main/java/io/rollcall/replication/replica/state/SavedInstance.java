package io.rollcall.replication.replica.state;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.values.OperatorValue;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node keeps of a listed instance for its next start.
 *
 * @param override the operator's status; null if there is none, or if it was removed
 * @param overrideStamp the stamp of the override or of its removal; 0 if there was neither
 * @param longLeaseLeft the rest of a long lease, whose client may never renew; null for any other lease, and if
 *     another node receives the renewals
 * @param removedPieces of the values that were removed lately, which an older list of another node may still have
 */
public record SavedInstance(
        InstanceKey key,
        EncodedInstance encoded,
        @Nullable InstanceStatus override,
        long overrideStamp,
        long registeredAtMillis,
        long serviceUpAtMillis,
        @Nullable Duration longLeaseLeft,
        List<OperatorValue> values,
        List<InstanceKey> removedPieces) {}
