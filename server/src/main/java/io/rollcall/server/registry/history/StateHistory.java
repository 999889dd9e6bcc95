package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.holds.HeldIds;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.IdSets;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records when holds, skips and maintenance begin and end. Each node derives these states itself, so the events have no
 * write. Thread-safe.
 *
 * @param listed finds an instance of either mode
 * @param isRecording false while the node starts, because it then learns of states that began earlier
 */
public record StateHistory(
        InstanceHistory history,
        Replica replica,
        Function<InstanceKey, @Nullable LiveInstance> listed,
        BooleanSupplier isRecording) {

    /** Says why an instance is held, as the end of a sentence about it. */
    public static String evidence(HoldReason reason) {
        return switch (reason) {
            case EXPIRED -> "has sent no heartbeat within its lease";
            case UNREACHABLE -> "cannot be reached: probes of its port fail";
            case CRASHED -> "has crashed: its connection closed, and its port refuses connections";
            case REOPENED -> "has sent no heartbeat since its connection and its port were closed";
            case ADDRESS_REUSED -> "seems gone, and another instance has registered its address";
            case NOT_RETURNED -> "has sent no heartbeat since the nodes restarted";
        };
    }

    /** Adds the consequence to the {@link #evidence}. The text is interned, because an outage can repeat it very often. */
    public static String describe(HoldReason reason, boolean isSkipped) {
        return (evidence(reason) + ". It is held " + (isSkipped ? "and skipped (no traffic)" : "(suspected dead)"))
                .intern();
    }

    public void holdsChanged(Holds before, Holds now) {
        now.changedSince(before).forEach(app -> {
            HeldIds old = before.of(app);
            HeldIds next = now.of(app);
            Set<String> ids = new TreeSet<>(IdSets.differing(old.skipped(), next.skipped()));
            IdSets.differing(old.reasons().entrySet(), next.reasons().entrySet())
                    .forEach(each -> ids.add(each.getKey()));
            ids.forEach(id -> ifListed(new InstanceKey(app.text(), id), instance -> holdChanged(instance, old, next)));
        });
    }

    private void holdChanged(LiveInstance instance, HeldIds before, HeldIds now) {
        String id = instance.key().id();
        HoldReason old = before.reasons().get(id);
        HoldReason reason = now.reasons().get(id);
        boolean wasSkipped = before.skipped().contains(id);
        boolean isSkipped = now.skipped().contains(id);
        if (reason == null) {
            add(instance, EventType.RELEASED, "is no longer suspected dead");
        } else if (reason == HoldReason.CRASHED && old != reason && !instance.isDrained()) {
            add(instance, EventType.CRASHED, describe(reason, isSkipped));
        } else if (old == null || (isSkipped && !wasSkipped)) {
            add(instance, isSkipped ? EventType.SKIPPED : EventType.HELD, describe(reason, isSkipped));
        } else if (wasSkipped && !isSkipped && !instance.isDrained()) {
            add(instance, EventType.HELD, "is still held (suspected dead), but no longer skipped");
        }
    }

    /** Takes the instances whose maintenance has begun or ended. */
    public void maintenanceChanged(Set<InstanceKey> keys) {
        keys.forEach(key -> ifListed(key, instance -> {
            if (instance.isInMaintenance()) {
                add(instance, EventType.MAINTENANCE_STARTED, "entered maintenance, so it receives no traffic");
            } else {
                add(instance, EventType.MAINTENANCE_ENDED, "left maintenance");
            }
        }));
    }

    /** The replica's lock keeps an event from following a removal, which must stay the last event. */
    private void ifListed(InstanceKey key, Consumer<LiveInstance> recorder) {
        if (isRecording.getAsBoolean()) {
            replica.readLocked(locked -> {
                LiveInstance instance = listed.apply(key);
                if (instance != null) {
                    recorder.accept(instance);
                }
            });
        }
    }

    private void add(LiveInstance instance, EventType type, String says) {
        EventDetail at = new EventDetail.At(InstanceAddress.decode(instance.encoded()));
        history.add(instance.key(), new InstanceEvent(history.now(), type, says, "", null, 1, at));
    }
}
