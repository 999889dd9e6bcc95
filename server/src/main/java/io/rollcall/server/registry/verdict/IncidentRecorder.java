package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.verdict.InstanceFailures.State;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of instances into their {@link Incidents}. The publisher of the list reports each status, and the
 * replica reports why an instance has left. Both call this class while holding their locks. Renewals cause no call.
 */
final class IncidentRecorder implements InstanceEventListener {
    private final Incidents incidents;
    private final LongSupplier nanos;
    private final BooleanSupplier isRecording;

    IncidentRecorder(Incidents incidents, LongSupplier nanos, BooleanSupplier isRecording) {
        this.incidents = incidents;
        this.nanos = nanos;
        this.isRecording = isRecording;
    }

    /** Receives each change of the list. */
    void published(LiveInstance instance) {
        boolean isPersistent = instance.kind() == InstanceKind.PERSISTENT;
        boolean isRemoval = instance.action() == ActionType.DELETED;
        StoredName application = StoredName.of(instance.key());
        boolean matters = isRemoval || isDown(instance.status()) || incidents.has(application);
        if (!matters || !(isPersistent || instance.kind().expires()) || !isRecording.getAsBoolean()) {
            return;
        }
        long now = nanos.getAsLong();
        String id = instance.key().id();
        incidents.open(application, now, incident -> {
            if (isRemoval) {
                incident.addAliases(Services.aliasesOf(
                        application.shown(), instance.encoded().vips()));
                incident.addAliases(Services.aliasesOf(
                        application.shown(), instance.encoded().secureVips()));
                if (isPersistent) {
                    incident.failures.forget(id);
                } else if (instance.isRemembered()) {
                    incident.announce(now);
                }
            } else {
                listed(incident, id, instance.status(), now);
            }
        });
    }

    private void listed(Incident incident, String id, InstanceStatus status, long now) {
        incident.failures.listed(id, status, now);
        if (isDown(status)) {
            enter(incident, id, State.FAILED, now);
        } else if (status != InstanceStatus.STARTING) {
            incident.survived(now);
        }
    }

    private static boolean isDown(InstanceStatus status) {
        return status == InstanceStatus.DOWN || status == InstanceStatus.UNKNOWN;
    }

    /** Detects a process that has restarted before its lease expired: its registration changes from UP to STARTING. */
    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (before instanceof InstanceRecord old
                && old.isLive()
                && now instanceof InstanceRecord next
                && next.isLive()
                && next.requireEncoded().status() == InstanceStatus.STARTING
                && old.requireEncoded().status() == InstanceStatus.UP
                && isRecording.getAsBoolean()) {
            enter(old.key(), State.FAILED);
        }
    }

    @Override
    public void departed(Departure departure) {
        if (!isRecording.getAsBoolean()) {
            return;
        }
        long now = nanos.getAsLong();
        LiveInstance last = departure.last();
        String id = last.key().id();
        if (!departure.isFailure()) {
            incidents.ifOpen(StoredName.of(last.key()), incident -> {
                incident.failures.forget(id);
                if (!last.isDrained()) {
                    incident.survived(now);
                }
            });
        } else if (departure.wasListed()) {
            incidents.open(StoredName.of(last.key()), now, incident -> {
                incident.crashed(id, now);
                enter(incident, id, State.EXPIRED, now);
                if (incidents.hasRoomForFailures()) {
                    Destination place = Destination.of(last.encoded().instance());
                    incident.failures.endedAt(place.hostName() + " " + place.ipAddr() + " " + place.port(), id, now);
                }
            });
        }
        if (departure.cause() == Cause.CANCELLED_BY_EUREKA) {
            enter(last.key(), State.CANCELLED_BY_EUREKA);
        }
    }

    private void enter(InstanceKey key, State state) {
        long now = nanos.getAsLong();
        incidents.open(StoredName.of(key), now, incident -> enter(incident, key.id(), state, now));
    }

    private void enter(Incident incident, String id, State state, long now) {
        if (incident.failures.knows(id) || incidents.hasRoomForFailures()) {
            incident.failures.enter(id, state, now);
        }
    }
}
