package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.Namespace;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The watchers, or the subscribers of a protocol that pushes changes by itself. A drain waits for them. Thread-safe. */
public interface Audience {
    /**
     * Counts how far one change has been delivered to the subscribers.
     *
     * @param watchers how many have the change. A subscriber that cannot confirm counts once the change was sent to it
     * @param confirmed how many of {@code watchers} have confirmed the change
     * @param behind how many subscribers a drain still waits for
     */
    record Delivery(int watchers, int confirmed, int behind) {
        static final Delivery NONE = new Delivery(0, 0, 0);

        Delivery plus(Delivery other) {
            return new Delivery(watchers + other.watchers, confirmed + other.confirmed, behind + other.behind);
        }
    }

    /** Tracks how many subscribers have received a change so far. */
    final class Progress {
        final CompletableFuture<Void> complete = new CompletableFuture<>();
        private volatile Delivery latest;

        public Progress(int subscribers) {
            latest = new Delivery(0, 0, subscribers);
        }

        public void update(Delivery next) {
            latest = next;
            if (next.behind == 0) {
                complete.complete(null);
            }
        }

        public Delivery latest() {
            return latest;
        }
    }

    int watchers();

    /**
     * Tracks the delivery of all currently visible changes to the subscribers of a namespace. Tracking ends when all
     * subscribers have the changes, or after {@code atMost}.
     *
     * @param applications the stored names of the changed applications; empty for all. Other subscribers need not count
     */
    Progress deliver(Namespace namespace, Set<String> applications, Duration atMost);
}
