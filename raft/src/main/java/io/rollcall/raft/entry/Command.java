package io.rollcall.raft.entry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import java.util.Optional;

/**
 * A change to one persistent entry. Each member decides when it applies the command, from the entry's state at that
 * point of the log, whether the change takes place; so all members decide alike.
 *
 * <p>The key must be {@linkplain Namespace#requireStorable storable}; the store refuses other keys.
 */
public sealed interface Command {
    InstanceKey key();

    Expected expected();

    /** Reason why no store accepts this command, whatever its state; empty if it is acceptable. */
    default Optional<String> refusal() {
        try {
            Namespace.requireStorable(key());
            return Optional.empty();
        } catch (InvalidInstanceException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    /** The data that this command stores; empty if it has none. */
    default Optional<EncodedInstance> statement() {
        if (this instanceof Register register) {
            return Optional.of(register.instance());
        }
        if (this instanceof Adopt adopt) {
            return Optional.of(adopt.instance());
        }
        return this instanceof Update update ? Optional.of(update.instance()) : Optional.empty();
    }

    static Command register(Instance instance, Expected expected) {
        return new Register(instance.key(), PersistentEntry.encode(instance), expected);
    }

    static Command adopt(Instance instance) {
        return new Adopt(instance.key(), PersistentEntry.encode(instance));
    }

    static Command update(Instance instance, Expected expected) {
        return new Update(instance.key(), PersistentEntry.encode(instance), expected);
    }

    /** Registers an instance, or replaces the data of a registered one. An override stays. */
    record Register(InstanceKey key, EncodedInstance instance, Expected expected) implements Command {}

    /** Makes an ephemeral instance persistent. This is the explicit change of its mode. */
    record Adopt(InstanceKey key, EncodedInstance instance) implements Command {
        @Override
        public Expected expected() {
            return Expected.ABSENT;
        }
    }

    record Update(InstanceKey key, EncodedInstance instance, Expected expected) implements Command {}

    /** Removes an instance and its override. */
    record Cancel(InstanceKey key, Expected expected) implements Command {}

    /** Removes an instance so that it can become ephemeral. This is the explicit change of its mode. */
    record Release(InstanceKey key, Expected expected) implements Command {}

    record SetOverride(InstanceKey key, InstanceStatus status, Expected expected) implements Command {}

    record ClearOverride(InstanceKey key, Expected expected) implements Command {}
}
