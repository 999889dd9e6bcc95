package io.rollcall.server.registry.compose;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metadata that names the namespace of a borrowed instance, or the remote of a copy. A pod has
 * {@link Destination#KUBERNETES} too. A shared pod has only that mark, because other registries omit each instance with
 * {@link #KEY}.
 */
public final class Origin {
    public static final String KEY = Destination.ORIGIN;

    /** Ends a sentence about an instance that an operator has tried to change. */
    public static final String POD_ADVICE =
            "belongs to Kubernetes, so change it there. To shift its calls, annotate its Service with rollcall/metadata.weight";

    private Origin() {}

    /** Returns the namespace or remote; empty for an instance that has registered where it is listed. */
    public static Optional<String> of(Map<String, String> metadata) {
        return Optional.ofNullable(metadata.getOrDefault(KEY, metadata.get(Destination.KUBERNETES)));
    }

    /** Only for messages. A verdict or a guard must not trust metadata. */
    public static boolean isPod(Map<String, String> metadata) {
        return metadata.containsKey(Destination.KUBERNETES);
    }

    /** Whether the registry that lists this instance has it from elsewhere. */
    public static boolean isMarked(Instance instance) {
        return of(instance.metadata()).isPresent();
    }

    /** Whether other registries may copy an instance: it has registered where it is listed, or is a shared pod. */
    public static boolean isOriginal(Instance instance) {
        return !instance.metadata().containsKey(KEY);
    }

    /** @param stored an instance whose key includes its namespace */
    static EncodedInstance marked(Instance stored) {
        return marked(stored, List.of(KEY));
    }

    static EncodedInstance marked(Instance stored, List<String> keys) {
        Map<String, String> marks = new LinkedHashMap<>();
        keys.forEach(key -> marks.put(key, Namespace.of(stored.key()).name()));
        return EncodedInstance.of(stored.withMoreMetadata(marks));
    }
}
