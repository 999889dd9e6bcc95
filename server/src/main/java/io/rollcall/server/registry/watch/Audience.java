package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.Namespace;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The watchers, or the subscribers of a protocol that pushes changes by itself. A drain waits for them. Thread-safe. */
public interface Audience {
    /** The subscribers that have received everything, and those that have not in time. */
    record Delivery(int watchers, int behind) {
        Delivery plus(Delivery other) {
            return new Delivery(watchers + other.watchers, behind + other.behind);
        }
    }

    int watchers();

    /** Completes once all subscribers of a namespace have received every change that reads include now, or after {@code atMost}. */
    CompletableFuture<Delivery> whenDelivered(Namespace namespace, Duration atMost);
}
