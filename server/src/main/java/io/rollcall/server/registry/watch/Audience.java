package io.rollcall.server.registry.watch;

import io.rollcall.client.wire.Namespace;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The watchers, or the subscribers of a protocol that pushes changes by itself. A drain waits for them. Thread-safe. */
public interface Audience {
    /**
     * The subscribers of a change.
     *
     * @param watchers those that have confirmed it, and those that cannot confirm and were sent it
     * @param confirmed those that have confirmed it
     * @param behind those that a drain still waits for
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
     * Counts the subscribers of a namespace until all have every change that reads include now, or until {@code atMost}
     * is over.
     */
    Progress deliver(Namespace namespace, Duration atMost);
}
