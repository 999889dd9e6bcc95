package io.rollcall.server.registry.view;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.List;

/**
 * The calls by which {@link ViewPublisher} keeps remotes and fallbacks in step with its views. All but {@link #expire} run
 * under the publisher's locks, so they must neither block nor read its views. The defaults suit a node without either.
 */
public interface Composition {
    Composition NONE = new Composition() {};

    /** Returns true if the composition calls {@link ViewPublisher#announce} for this change itself. */
    default boolean intercept(LiveInstance changed) {
        return false;
    }

    /** Receives a change before any reader can see it. */
    default void published(Namespace namespace, LiveInstance changed) {}

    default void droppedFromDeltas(Namespace namespace, List<InstanceKey> keys) {}

    /** Follows each expiry of changes. Deltas no longer include those before {@code oldestNanos}. */
    default void expire(long oldestNanos) {}
}
