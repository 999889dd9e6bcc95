package io.rollcall.replication.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Optional;

/** One item of a batch to a Eureka server, with exactly the fields that are sent. */
public sealed interface EurekaItem {
    InstanceKey key();

    /** The item's {@code action} in the JSON. Eureka defines these names, so the records must keep theirs. */
    default String action() {
        return getClass().getSimpleName();
    }

    /** A registration, with effective status and override, as a Eureka server shows them. */
    record Register(LiveInstance instance) implements EurekaItem {
        @Override
        public InstanceKey key() {
            return instance.key();
        }
    }

    /** A renewal. A peer that has another lastDirtyTimestamp than {@code dirty} reports a conflict. */
    record Heartbeat(InstanceKey key, long dirty, InstanceStatus status, Optional<InstanceStatus> overridden)
            implements EurekaItem {}

    record Cancel(InstanceKey key) implements EurekaItem {}

    record StatusUpdate(InstanceKey key, long dirty, InstanceStatus status) implements EurekaItem {}

    /** Removes an override; {@code status} is the one below it. */
    record DeleteStatusOverride(InstanceKey key, long dirty, InstanceStatus status) implements EurekaItem {}
}
