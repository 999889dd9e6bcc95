package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.replica.request.RegistrationKind;
import io.rollcall.replication.replica.values.ValueEdit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A request to change one instance, for {@link Registry#apply}. Keys and instances have their stored form, which
 * includes the namespace. A change without a mode concerns the instance in the mode that it has; a change in the
 * ephemeral mode never waits for the log and never touches a persistent entry.
 */
public sealed interface Change {

    InstanceKey key();

    /** The mode that the caller names; null if none. */
    default @Nullable Mode mode() {
        return null;
    }

    default Precondition precondition() {
        return Precondition.NONE;
    }

    /** Registers an instance. Without a mode, the {@link ConsistencyRules} decide. */
    record Register(RegisteredInstance incoming, @Nullable Mode mode, Precondition precondition, RegistrationKind kind)
            implements Change {
        public Register(RegisteredInstance incoming, @Nullable Mode mode, Precondition precondition) {
            this(incoming, mode, precondition, RegistrationKind.EUREKA);
        }

        public Register(RegisteredInstance incoming, @Nullable Mode mode) {
            this(incoming, mode, Precondition.NONE);
        }

        public Register(Instance instance, @Nullable Mode mode) {
            this(new RegisteredInstance(instance, Registration.NONE), mode);
        }

        public Register as(RegistrationKind other) {
            return new Register(incoming, mode, precondition, other);
        }

        @Override
        public InstanceKey key() {
            return incoming.key();
        }
    }

    /** Replaces the registration of a persistent entry on behalf of its client, so the entry keeps its registrar. */
    record Amend(Instance instance, Precondition precondition) implements Change {
        @Override
        public InstanceKey key() {
            return instance.key();
        }

        @Override
        public Mode mode() {
            return Mode.PERSISTENT;
        }
    }

    /**
     * Changes the address or the registered metadata of a persistent entry. All else stays, as does each part that is null.
     *
     * @param metadata null removes an entry
     */
    record Edit(
            InstanceKey key,
            @Nullable String hostName,
            @Nullable String ipAddr,
            @Nullable Port port,
            Map<String, @Nullable String> metadata,
            Precondition precondition)
            implements Change {
        @Override
        public Mode mode() {
            return Mode.PERSISTENT;
        }
    }

    record Cancel(InstanceKey key, @Nullable Mode mode, Precondition precondition) implements Change {

        public Cancel(InstanceKey key) {
            this(key, null, Precondition.NONE);
        }
    }

    /**
     * Removes an ephemeral instance because the connection that registered it has closed. A newer registration and an
     * override stay, and a node at which the instance still renews brings it back.
     *
     * @param dirty the lastDirtyTimestamp of that connection's registration
     */
    record Disconnect(InstanceKey key, long dirty) implements Change {
        @Override
        public Mode mode() {
            return Mode.EPHEMERAL;
        }
    }

    /** Sets an operator's override, whatever the instance reports. */
    record SetOverride(
            InstanceKey key,
            InstanceStatus status,
            @Nullable Mode mode,
            Precondition precondition) implements Change {}

    /** Removes an operator's override. The instance has the status that it stated. */
    record ClearOverride(InstanceKey key, @Nullable Mode mode, Precondition precondition) implements Change {}

    /**
     * Sets an override by Eureka's rules: an instance that has this status already gets none.
     *
     * @param dirty the lastDirtyTimestamp that the caller knows
     */
    record SetStatus(InstanceKey key, InstanceStatus status, OptionalLong dirty) implements Change {}

    /**
     * Removes an override by Eureka's rules.
     *
     * @param status the new report; after UNKNOWN, an ephemeral instance must register again
     * @param dirty the lastDirtyTimestamp that the caller knows
     */
    record ClearStatus(InstanceKey key, InstanceStatus status, OptionalLong dirty) implements Change {}

    /**
     * Adds metadata. A pair replaces an existing one of the same name.
     *
     * @param weight the registry translates the pair {@code rollcall.weight} into this edit
     */
    record PutMetadata(InstanceKey key, Map<String, String> pairs, ValueEdit weight) implements Change {
        public PutMetadata(InstanceKey key, Map<String, String> pairs) {
            this(key, pairs, ValueEdit.NONE);
        }

        public PutMetadata {
            pairs = Collections.unmodifiableMap(new LinkedHashMap<>(pairs));
        }
    }

    /** Sets and removes an operator's weight and metadata. {@link ValueRules} creates the edit. */
    record SetValues(InstanceKey key, ValueEdit edit) implements Change {}

    /** Moves an instance to the other store, with its registration, override and values. */
    record SetMode(InstanceKey key, Mode mode) implements Change {}

    /** Writes a persistent entry from a backup. Its metadata keeps the address that once registered it. */
    record Restore(Instance instance, @Nullable InstanceStatus override, Precondition precondition) implements Change {

        @Override
        public InstanceKey key() {
            return instance.key();
        }
    }
}
