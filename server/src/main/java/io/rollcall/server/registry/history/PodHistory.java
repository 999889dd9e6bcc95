package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.RemoteNamespace;
import org.jspecify.annotations.Nullable;

/** Records the changes of joined pods. Each node reads Kubernetes itself, so these events have no write. Thread-safe. */
public record PodHistory(InstanceHistory history, LossLog losses) implements RemoteNamespace.Listener {
    private static final String LEFT = "left its Kubernetes Service";

    public static boolean isRemovalOfPod(InstanceEvent event) {
        return event.says().equals(LEFT);
    }

    @Override
    public void listed(@Nullable LiveInstance before, LiveInstance pod) {
        if (before != null && before.status() == pod.status()) {
            return;
        }
        String says = before == null
                ? "was found in Kubernetes, and " + state(pod.status())
                : state(pod.status()) + " in Kubernetes";
        InstanceEvent event = add(
                pod,
                before == null ? EventType.REGISTERED : EventType.CHANGED,
                says,
                new EventDetail.Status(pod.status(), InstanceAddress.decode(pod.encoded())));
        if (before != null && pod.status() == InstanceStatus.DOWN) {
            losses.add(pod.key(), event);
        }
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
        add(
                pod,
                EventType.CANCELLED,
                LEFT,
                new EventDetail.Gone(InstanceAddress.decode(pod.encoded()), Cause.CANCELLED, false));
    }

    @Override
    public void dropped(LiveInstance pod) {
        add(
                pod,
                EventType.EXPIRED,
                "was dropped, because the copy of Kubernetes was too old or too large",
                new EventDetail.Gone(InstanceAddress.decode(pod.encoded()), Cause.EXPIRED, !pod.isDrained()));
    }

    private InstanceEvent add(LiveInstance pod, EventType type, String says, EventDetail detail) {
        InstanceEvent event = new InstanceEvent(history.now(), type, says, "", null, 1, detail);
        history.add(pod.key(), event);
        return event;
    }
}
