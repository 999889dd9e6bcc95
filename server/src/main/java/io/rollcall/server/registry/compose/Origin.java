package io.rollcall.server.registry.compose;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import java.util.Map;

/** The metadata that names the namespace of a borrowed instance, or the remote of a copy. */
public final class Origin {
    public static final String KEY = Destination.ORIGIN;

    private Origin() {}

    /** Whether the registry that lists this instance has it from elsewhere. */
    public static boolean isMarked(Instance instance) {
        return instance.metadata().containsKey(KEY);
    }

    /** @param stored an instance whose key includes its namespace */
    static EncodedInstance marked(Instance stored) {
        return EncodedInstance.of(
                stored.withMoreMetadata(Map.of(KEY, Namespace.of(stored.key()).name())));
    }
}
