package io.rollcall.server.registry.compose;

import io.rollcall.client.model.Instance;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.Marks;
import java.util.Map;
import java.util.Optional;

/** The metadata of a pod whose Kubernetes namespace cannot be read: when it was last read, in epoch milliseconds. */
public final class LastReading {
    private static final String KEY = "rollcall.read-at";

    private LastReading() {}

    public static Instance marked(Instance pod, long millis) {
        return pod.withMoreMetadata(Map.of(KEY, Long.toString(millis)));
    }

    public static boolean isMarked(LiveInstance pod) {
        return Marks.find(pod.encoded(), KEY).isPresent();
    }

    public static Optional<Long> millis(Instance pod) {
        return Optional.ofNullable(pod.metadata().get(KEY))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }
}
