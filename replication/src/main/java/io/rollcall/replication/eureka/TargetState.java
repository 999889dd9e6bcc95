package io.rollcall.replication.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The target state of one instance at a Eureka server, as opposed to the steps that lead there. The content of the
 * instance is added only when a batch is sent, so that a batch always contains the latest state. Immutable.
 *
 * @param presence whether the instance should be registered
 * @param cancelled whether its client cancelled it; ignored if it has registered again
 * @param override what should happen to the status override
 * @param beyondHeartbeats whether later heartbeats could not repair the loss of this change: they reveal only a newer
 *     registration
 */
record TargetState(Presence presence, boolean cancelled, Overriding override, boolean beyondHeartbeats) {
    /** The later one includes the earlier. */
    enum Presence {
        AS_IS,
        RENEWED,
        REGISTERED
    }

    enum Overriding {
        AS_IS,
        SET,
        CLEARED
    }

    static final TargetState REGISTER = new TargetState(Presence.REGISTERED, false, Overriding.AS_IS, false);
    static final TargetState CANCEL = new TargetState(Presence.AS_IS, true, Overriding.AS_IS, false);

    static TargetState of(ClientChange change) {
        return switch (change.kind()) {
            case REGISTERED -> REGISTER;
            case METADATA_SET -> new TargetState(Presence.REGISTERED, false, Overriding.AS_IS, true);
            case RENEWED -> new TargetState(Presence.RENEWED, false, Overriding.AS_IS, false);
            case STATUS_SET -> new TargetState(Presence.AS_IS, false, Overriding.SET, true);
            case STATUS_CLEARED -> new TargetState(Presence.AS_IS, false, Overriding.CLEARED, true);
            // A cancel also removes the override, even if the instance is back before the server receives the cancel.
            case CANCELLED ->
                change.instance().overriddenStatus() == InstanceStatus.UNKNOWN
                        ? CANCEL
                        : new TargetState(Presence.AS_IS, true, Overriding.CLEARED, true);
        };
    }

    /** Returns the full state of an instance with its override, for a server whose state is unknown. */
    static TargetState everythingOf(LiveInstance instance) {
        boolean overridden = instance.overriddenStatus() != InstanceStatus.UNKNOWN;
        return new TargetState(Presence.REGISTERED, false, overridden ? Overriding.SET : Overriding.CLEARED, true);
    }

    /** Merges a newer change into this one. The newer change wins; parts that it does not concern are kept. */
    TargetState then(TargetState newer) {
        if (newer.cancelled) {
            boolean cleared = override != Overriding.AS_IS || newer.override != Overriding.AS_IS;
            return new TargetState(newer.presence, true, cleared ? Overriding.CLEARED : Overriding.AS_IS, cleared);
        }
        return new TargetState(
                // After a cancel, any newer change requires a registration.
                cancelled ? Presence.REGISTERED : Collections.max(List.of(presence, newer.presence)),
                cancelled,
                newer.override == Overriding.AS_IS ? override : newer.override,
                beyondHeartbeats || newer.beyondHeartbeats);
    }

    /** Whether this expires like a change of status, which is later than a heartbeat. */
    boolean isChange() {
        return cancelled || override != Overriding.AS_IS;
    }

    /**
     * Returns the items that produce this state. There are none if the instance no longer is in this state here;
     * another node then informs the server.
     */
    List<EurekaItem> items(InstanceKey key, @Nullable LiveInstance now) {
        if (now == null) {
            return cancelled ? List.of(new EurekaItem.Cancel(key)) : List.of();
        }
        List<EurekaItem> items = new ArrayList<>(2);
        long dirty = now.encoded().lastDirtyTimestamp();
        boolean overridden = now.overriddenStatus() != InstanceStatus.UNKNOWN;
        // Precedes the registration: at a Eureka server, a status update hides a DOWN registered before.
        if (override == Overriding.SET) {
            items.add(new EurekaItem.StatusUpdate(key, dirty, overridden ? now.overriddenStatus() : now.status()));
        } else if (override == Overriding.CLEARED && !overridden) {
            items.add(new EurekaItem.DeleteStatusOverride(key, dirty, now.status()));
        }
        if (presence == Presence.REGISTERED) {
            items.add(new EurekaItem.Register(now));
        } else if (presence == Presence.RENEWED && items.isEmpty()) {
            // The other items renew the lease as well.
            items.add(new EurekaItem.Heartbeat(
                    key, dirty, now.status(), overridden ? Optional.of(now.overriddenStatus()) : Optional.empty()));
        }
        return items;
    }
}
