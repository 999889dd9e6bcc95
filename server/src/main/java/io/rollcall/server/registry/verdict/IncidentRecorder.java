package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.routing.Services;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of instances into their {@link Incidents}. The publisher of the list reports each status, and the
 * replica reports why an instance has left. Both call this class while holding their locks. Renewals cause no call.
 */
final class IncidentRecorder implements InstanceEventListener {
    private final Incidents incidents;
    private final CleanEnds cleanEnds;
    private final Replica replica;
    private final LongSupplier nanos;
    private final BooleanSupplier isRecording;

    /**
     * The instance whose connection has just closed, and whose removal the replica reports next. Guarded by the
     * replica's lock.
     */
    private @Nullable InstanceKey disconnected;

    IncidentRecorder(
            Incidents incidents,
            CleanEnds cleanEnds,
            Replica replica,
            LongSupplier nanos,
            BooleanSupplier isRecording) {
        this.incidents = incidents;
        this.cleanEnds = cleanEnds;
        this.replica = replica;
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
            enter(incident, id, InstanceFailures.State.FAILED, now);
        } else if (status != InstanceStatus.STARTING) {
            incident.survived(now);
        }
    }

    private static boolean isDown(InstanceStatus status) {
        return status == InstanceStatus.DOWN || status == InstanceStatus.UNKNOWN;
    }

    @Override
    public void counted(ReplicationCounter event, InstanceKey key) {
        if (event == ReplicationCounter.DISCONNECTED) {
            disconnected = key;
        } else if (event == ReplicationCounter.HIDDEN && isRecording.getAsBoolean()) {
            LiveInstance hidden = replica.present(key);
            if (hidden != null && hidden.status() != InstanceStatus.OUT_OF_SERVICE) {
                expired(hidden);
            }
        }
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (before instanceof InstanceRecord old && old.isLive()) {
            if (now instanceof InstanceRecord next && next.isLive()) {
                registeredAgain(old, next);
            } else if (isRecording.getAsBoolean()) {
                ended(old.key(), (InstanceRecord) now);
            }
        }
        disconnected = null;
    }

    /** Detects a process that has restarted before its lease expired: its registration changes from UP to STARTING. */
    private void registeredAgain(InstanceRecord old, InstanceRecord next) {
        if (next.requireEncoded().status() == InstanceStatus.STARTING
                && old.requireEncoded().status() == InstanceStatus.UP
                && isRecording.getAsBoolean()) {
            long now = nanos.getAsLong();
            incidents.open(
                    StoredName.of(old.key()),
                    now,
                    incident -> enter(incident, old.key().id(), InstanceFailures.State.FAILED, now));
        }
    }

    /** Records a removal. At this point, the replica still lists the instance, unless it was hidden. */
    private void ended(InstanceKey key, @Nullable InstanceRecord tombstone) {
        long now = nanos.getAsLong();
        LiveInstance last = replica.get(key);
        boolean wasDrained = last != null && last.status() == InstanceStatus.OUT_OF_SERVICE;
        if (tombstone == null || !tombstone.isRefutable() || wasDrained) {
            incidents.ifOpen(StoredName.of(key), incident -> {
                incident.failures.forget(key.id());
                if (!wasDrained) {
                    incident.survived(now);
                }
            });
        } else if (last != null && !last.isRemembered()) {
            expired(last);
            boolean isRequested = tombstone.dot().writer().equals(replica.self())
                    && !replica.author().isEmpty();
            if (isRequested || key.equals(disconnected)) {
                incidents.ifOpen(StoredName.of(key), incident -> incident.excuse(key.id(), now));
                cleanEnds.add(key, now);
            }
        }
    }

    private void expired(LiveInstance last) {
        long now = nanos.getAsLong();
        String id = last.key().id();
        incidents.open(StoredName.of(last.key()), now, incident -> {
            incident.crashed(id, now);
            enter(incident, id, InstanceFailures.State.EXPIRED, now);
            if (incidents.hasRoomForFailures()) {
                Destination place = Destination.of(last.encoded().instance());
                incident.failures.endedAt(place.hostName() + " " + place.ipAddr() + " " + place.port(), id, now);
            }
        });
    }

    private void enter(Incident incident, String id, InstanceFailures.State state, long now) {
        if (incident.failures.knows(id) || incidents.hasRoomForFailures()) {
            incident.failures.enter(id, state, now);
        }
    }
}
