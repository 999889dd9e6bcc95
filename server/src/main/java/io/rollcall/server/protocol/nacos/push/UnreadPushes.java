package io.rollcall.server.protocol.nacos.push;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.HashMap;
import java.util.Map;

/** Counts pushes in the heap budget until their acknowledgement. Thread-safe. */
final class UnreadPushes {
    private final HeapBudget budget;
    private final Map<Namespace, Long> taken = new HashMap<>();

    UnreadPushes(HeapBudget budget) {
        this.budget = budget;
    }

    /**
     * A namespace must leave as much room as it has taken already. A single push may exceed the share, because it could
     * never be sent otherwise; the grant for its copy limits it.
     */
    synchronized boolean tryTake(Namespace namespace, long bytes) {
        if (budget.used(Share.UNREAD_FRAMES) > 0
                && budget.room(Share.UNREAD_FRAMES) - bytes < taken.getOrDefault(namespace, 0L)) {
            return false;
        }
        taken.merge(namespace, bytes, Long::sum);
        budget.take(Share.UNREAD_FRAMES, bytes);
        return true;
    }

    synchronized void giveBack(Namespace namespace, long bytes) {
        taken.computeIfPresent(namespace, (_, before) -> before == bytes ? null : before - bytes);
        budget.giveBack(Share.UNREAD_FRAMES, bytes);
    }
}
