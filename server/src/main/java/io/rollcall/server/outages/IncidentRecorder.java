package io.rollcall.server.outages;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.outages.InstanceFailures.State;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.holds.Holds;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the changes of instances into their {@link Incidents}. The publisher of the list reports each status, and the
 * replica reports why an instance has left. {@code JoinedPods} reports both for pods. All call this class while
 * holding their locks. Renewals cause no call.
 */
final class IncidentRecorder implements InstanceEventListener, RemoteNamespace.Listener {
    private final Incidents incidents;
    private final LongSupplier nanos;
    private final BooleanSupplier isRecording;
    private final Supplier<Holds> holds;

    IncidentRecorder(Incidents incidents, LongSupplier nanos, BooleanSupplier isRecording, Supplier<Holds> holds) {
        this.holds = holds;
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
            incident.saw(instance.lease());
            if (isRemoval) {
                incident.ended(instance.encoded());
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

    @Override
    public void removed(LiveInstance pod) {
        podLeft(pod, (incident, now) -> {
            if (!pod.isDrained()) {
                incident.stoppedCleanly(now);
            }
        });
    }

    @Override
    public void dropped(LiveInstance pod) {
        podLeft(pod, (incident, now) -> {
            if (!pod.isDrained()) {
                incident.droppedPod(pod.key().id(), now);
            }
        });
    }

    private void podLeft(LiveInstance pod, ObjLongConsumer<Incident> cause) {
        recordPod(pod, (incident, now) -> {
            incident.ended(pod.encoded());
            incident.failures.forget(pod.key().id());
            cause.accept(incident, now);
        });
    }

    private void recordPod(LiveInstance pod, ObjLongConsumer<Incident> change) {
        if (isRecording.getAsBoolean()) {
            long now = nanos.getAsLong();
            incidents.open(StoredName.of(pod.key()), now, incident -> {
                incident.saw(pod.lease());
                change.accept(incident, now);
            });
        }
    }

    @Override
    public void listed(@Nullable LiveInstance before, LiveInstance pod) {
        if (pod.status() != InstanceStatus.UP || incidents.has(StoredName.of(pod.key()))) {
            recordPod(pod, (incident, now) -> {
                if (before != null) {
                    // A new pod may have taken the name of one that has run.
                    incident.saw(before.lease());
                }
                listed(incident, pod.key().id(), pod.status(), now);
            });
        }
    }

    private void listed(Incident incident, String id, InstanceStatus status, long now) {
        incident.failures.listed(id, status, now);
        if (isDown(status)) {
            enter(incident, id, State.FAILED, now);
        } else if (status == InstanceStatus.UP) {
            incident.endFailure(now);
        } else if (status == InstanceStatus.OUT_OF_SERVICE) {
            incident.stoppedCleanly(now);
        }
    }

    private static boolean isDown(InstanceStatus status) {
        return status == InstanceStatus.DOWN || status == InstanceStatus.UNKNOWN;
    }

    /** Detects a process that has restarted before its lease expired. */
    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (before instanceof InstanceRecord old
                && old.isLive()
                && now instanceof InstanceRecord next
                && next.isLive()
                && isRecording.getAsBoolean()) {
            registeredAgain(
                    old.key(),
                    old.requireEncoded(),
                    next.requireEncoded(),
                    ProcessMatch.of(old.process(), next.process()));
        }
    }

    private void registeredAgain(InstanceKey key, EncodedInstance old, EncodedInstance next, ProcessMatch process) {
        boolean startsAgain = old.status() == InstanceStatus.UP && next.status() == InstanceStatus.STARTING;
        if (startsAgain || followsCrash(key, old, next, process)) {
            long now = nanos.getAsLong();
            incidents.open(StoredName.of(key), now, incident -> {
                incident.ended(old);
                if (startsAgain) {
                    enter(incident, key.id(), State.FAILED, now);
                } else if (incident.failures.knows(key.id()) || incidents.hasRoomForFailures()) {
                    incident.failures.restarted(key.id(), now);
                }
            });
        }
    }

    /** Whether a new process registers as UP after crash detection has found the last one dead. */
    private boolean followsCrash(InstanceKey key, EncodedInstance old, EncodedInstance next, ProcessMatch process) {
        return old.status() == InstanceStatus.UP
                && next.status() == InstanceStatus.UP
                && process.isOtherOr(next.lastDirtyTimestamp() - old.lastDirtyTimestamp()
                        >= InstanceFailures.SHORTEST_RUN.toMillis())
                && holds.get()
                        .reason(key)
                        .filter(reason -> reason != HoldReason.EXPIRED && reason != HoldReason.NOT_RETURNED)
                        .isPresent();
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
                if (departure.cause() == Cause.DROPPED) {
                    // The instance only seemed to fail, because this node had missed its removal.
                    incident.endFailure(now);
                } else if (!last.isDrained()) {
                    incident.stoppedCleanly(now);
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
