package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.RemoteNamespace;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the changes of joined pods. Each node reads Kubernetes itself, so these events have no write. Thread-safe. */
public record PodHistory(InstanceHistory history, LossLog losses) implements RemoteNamespace.Listener {
    private static final String LEFT = "left its Kubernetes Service";

    private static final String DROPPED = "was dropped, because the copy of Kubernetes was too old or too large";
    private static final Set<String> TEXTS = Stream.concat(
                    Stream.of(LEFT, DROPPED),
                    Stream.of(InstanceStatus.values()).flatMap(status -> Stream.of(found(status), changed(status))))
            .collect(Collectors.toUnmodifiableSet());

    /** Whether an event is that of a pod. Its type does not tell, because pods have the types of other instances. */
    public static boolean isOfPod(String says) {
        return TEXTS.contains(says);
    }

    @Override
    public void listed(@Nullable LiveInstance before, LiveInstance pod) {
        if (before == null ? isOldAndReady(pod) : before.status() == pod.status()) {
            return;
        }
        String says = before == null ? found(pod.status()) : changed(pod.status());
        InstanceEvent event = add(
                pod,
                before == null ? EventType.REGISTERED : EventType.CHANGED,
                says,
                new EventDetail.Status(pod.status(), InstanceAddress.decode(pod.encoded())));
        if (before != null && pod.status() == InstanceStatus.DOWN) {
            losses.add(pod.key(), event);
        }
    }

    /** Such pods would fill the history at each start of the node. One with events was dropped, and has returned. */
    private boolean isOldAndReady(LiveInstance pod) {
        return pod.status() == InstanceStatus.UP
                && pod.lease().registeredAtMillis() < history.startedAt()
                && history.of(pod.key()).isEmpty();
    }

    private static String found(InstanceStatus status) {
        return "was found in Kubernetes, and " + state(status);
    }

    private static String changed(InstanceStatus status) {
        return state(status) + " in Kubernetes";
    }

    private static String state(InstanceStatus status) {
        return switch (status) {
            case UP -> "is ready";
            case STARTING -> "is starting";
            case OUT_OF_SERVICE -> "is terminating";
            case DOWN, UNKNOWN -> "is not ready";
        };
    }

    @Override
    public void removed(LiveInstance pod) {
        add(pod, EventType.CANCELLED, LEFT, gone(pod, Cause.CANCELLED, false));
    }

    @Override
    public void dropped(LiveInstance pod) {
        add(pod, EventType.EXPIRED, DROPPED, gone(pod, Cause.EXPIRED, !pod.isDrained()));
    }

    private static EventDetail gone(LiveInstance pod, Cause cause, boolean isFailure) {
        return new EventDetail.Gone(InstanceAddress.decode(pod.encoded()), cause, isFailure);
    }

    private InstanceEvent add(LiveInstance pod, EventType type, String says, EventDetail detail) {
        InstanceEvent event = new InstanceEvent(history.now(), type, says, "", null, 1, detail);
        history.add(pod.key(), event);
        return event;
    }
}
