package io.rollcall.client.model.internal;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;

/** A change of one instance, as a watch of the registry reports it. */
public sealed interface InstanceUpdate {
    InstanceKey key();

    /** The instance was added or changed; this is its new state. */
    record Shown(RegisteredInstance instance) implements InstanceUpdate {
        @Override
        public InstanceKey key() {
            return instance.key();
        }
    }

    /** The instance was removed. */
    record Gone(InstanceKey key) implements InstanceUpdate {}
}
