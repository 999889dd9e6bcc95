package io.rollcall.server.remotes;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.Termination;
import org.jspecify.annotations.Nullable;

/**
 * Notes when a pod appeared, and when it was first ready. An EndpointSlice has neither time, so a starting pod would look
 * like a failed one. The saved copy and the copies of peers include both times.
 */
final class PodTimes {
    private PodTimes() {}

    /**
     * Returns the pod with its times as {@code registeredAt} and {@code serviceUpAt}. An unknown time is 0.
     *
     * @param before the present copy of this pod
     * @param hasEarlierReading false for the first reading, whose pods may have any age
     */
    static RegisteredInstance added(
            RegisteredInstance pod, @Nullable LiveInstance before, boolean hasEarlierReading, long nowMillis) {
        if (pod.registration().registeredAt() > 0 || pod.registration().serviceUpAt() > 0) {
            return pod;
        }
        long appearedAt = hasEarlierReading ? nowMillis : 0;
        long readyAt = 0;
        if (before != null && !isSuccessor(pod.instance(), before)) {
            appearedAt = before.lease().registeredAtMillis();
            readyAt = before.lease().serviceUpAtMillis();
        }
        if (readyAt == 0 && pod.instance().status() == InstanceStatus.UP) {
            readyAt = nowMillis;
        }
        return new RegisteredInstance(
                pod.instance(),
                new Registration(InstanceStatus.UNKNOWN, appearedAt, 0, 0, readyAt, 0, ActionType.ADDED, false));
    }

    /** A StatefulSet reuses the names of its pods, and an external address outlasts all pods. */
    private static boolean isSuccessor(Instance pod, LiveInstance before) {
        return !pod.ipAddr().equals(before.encoded().instance().ipAddr())
                || (pod.status() == InstanceStatus.DOWN && Termination.hasBegun(before));
    }
}
