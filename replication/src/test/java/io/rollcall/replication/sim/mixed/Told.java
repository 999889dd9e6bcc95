package io.rollcall.replication.sim.mixed;

import static io.rollcall.replication.InstanceFixtures.claiming;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.eureka.EurekaItem;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One item of a batch, as both kinds of server read it.
 *
 * @param status the status that is set, or that applies after an override is removed
 * @param overridden the override in a heartbeat, UNKNOWN if there is none
 * @param instance the registered instance; null in any other item
 */
record Told(
        Action action,
        InstanceKey key,
        long dirty,
        InstanceStatus status,
        InstanceStatus overridden,
        @Nullable RegisteredInstance instance) {
    /**
     * Returns this registration after a cancel of the instance. A server's queue contains the instance itself, which is
     * then marked as deleted.
     */
    Told deleted() {
        Registration was = content().registration();
        Registration now =
                new Registration(was.overriddenStatus(), 0, 0, 0, 0, 0, ActionType.DELETED, was.coordinating());
        return new Told(
                action,
                key,
                dirty,
                status,
                overridden,
                new RegisteredInstance(content().instance(), now));
    }

    enum Action {
        REGISTER,
        HEARTBEAT,
        CANCEL,
        STATUS_UPDATE,
        DELETE_STATUS_OVERRIDE
    }

    static Told registered(RegisteredInstance instance) {
        return new Told(
                Action.REGISTER,
                instance.key(),
                instance.instance().lastDirtyTimestamp(),
                instance.instance().status(),
                InstanceStatus.UNKNOWN,
                instance);
    }

    static Told cancelled(InstanceKey key) {
        return status(Action.CANCEL, key, 0, InstanceStatus.UNKNOWN);
    }

    static Told status(Action action, InstanceKey key, long dirty, InstanceStatus status) {
        return new Told(action, key, dirty, status, InstanceStatus.UNKNOWN, null);
    }

    /** Converts an item that a Rollcall node sends. */
    static Told of(EurekaItem item) {
        if (item instanceof EurekaItem.Register register) {
            return registered(shown(register.instance()));
        }
        if (item instanceof EurekaItem.Heartbeat beat) {
            return new Told(
                    Action.HEARTBEAT,
                    beat.key(),
                    beat.dirty(),
                    beat.status(),
                    beat.overridden().orElse(InstanceStatus.UNKNOWN),
                    null);
        }
        if (item instanceof EurekaItem.StatusUpdate update) {
            return status(Action.STATUS_UPDATE, update.key(), update.dirty(), update.status());
        }
        if (item instanceof EurekaItem.DeleteStatusOverride delete) {
            return status(Action.DELETE_STATUS_OVERRIDE, delete.key(), delete.dirty(), delete.status());
        }
        return cancelled(item.key());
    }

    /** Returns an instance as a Rollcall node sends it. */
    static RegisteredInstance shown(LiveInstance live) {
        Instance stated = live.encoded().instance();
        return claiming(stated.withStatus(live.status()), live.overriddenStatus());
    }

    RegisteredInstance content() {
        return Objects.requireNonNull(instance, "only a registration has content");
    }

    /** The identity of the task in a queue: a later task with the same one replaces the waiting one. */
    String taskId() {
        return action + "#" + key;
    }
}
