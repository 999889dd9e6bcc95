package io.rollcall.server.registry.watch;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.registry.watch.Audience.Delivery;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Checks repeatedly whether watchers have received everything up to the last round. Confined to the hub's loop.
 *
 * @param open the watchers to check; owned by this object
 * @param until when to give up, by the loop's clock
 * @param result does not count answered long polls
 */
record DeliveryCheck(Set<Watcher> open, Loop loop, long until, CompletableFuture<Delivery> result) {
    /** Delay before the second check. It doubles up to {@link #MAX_DELAY}: there may be thousands of watchers. */
    private static final Duration FIRST_DELAY = Duration.ofMillis(5);

    private static final Duration MAX_DELAY = Duration.ofMillis(80);

    void start() {
        check(FIRST_DELAY, 0);
    }

    private void check(Duration delay, int deliveredBefore) {
        open.removeIf(Watcher::isGone);
        int left = open.size();
        open.removeIf(watcher -> watcher.isCurrent() && watcher.connection.isDrained());
        int delivered = deliveredBefore + left - open.size();
        if (open.isEmpty() || loop.nanos() >= until) {
            result.complete(new Delivery(delivered, open.size()));
            return;
        }
        Duration next = delay.compareTo(MAX_DELAY) < 0 ? delay.multipliedBy(2) : delay;
        loop.after(delay, () -> check(next, delivered));
    }
}
