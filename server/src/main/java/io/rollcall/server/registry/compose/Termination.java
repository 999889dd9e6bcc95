package io.rollcall.server.registry.compose;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.Marks;
import java.util.Map;

/** The metadata of a terminating pod that is UP, because its application has no ready pod. */
public final class Termination {
    private static final String KEY = "rollcall.terminating";

    private Termination() {}

    public static Instance marked(Instance pod) {
        return pod.withMoreMetadata(Map.of(KEY, "true"));
    }

    public static boolean isMarked(LiveInstance pod) {
        return Marks.find(pod.encoded(), KEY).isPresent();
    }

    public static boolean isMarked(Instance pod) {
        return pod.metadata().containsKey(KEY);
    }

    /** Whether a pod terminates, with or without calls. */
    public static boolean hasBegun(LiveInstance pod) {
        return pod.status() == InstanceStatus.OUT_OF_SERVICE || isMarked(pod);
    }
}
