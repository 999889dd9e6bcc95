package io.rollcall.server.node;

import io.rollcall.replication.replica.cluster.Shortfall;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says when this node's heap is too small for its clients or its cluster. Thread-safe; one thread calls {@link #check}. */
final class HeapShortage {
    private static final Logger log = LoggerFactory.getLogger(HeapShortage.class);

    private final HeapBudget budget;
    private final Shortfall shortfall;
    private boolean wasShort;
    private boolean wasFull;
    private long refusals;

    HeapShortage(HeapBudget budget, Shortfall shortfall) {
        this.budget = budget;
        this.shortfall = shortfall;
    }

    /** Reason why clients should use another node; empty if there is none. */
    String notReadyBecause() {
        long lacking = shortfall.bytes();
        return lacking == 0
                ? ""
                : budget.tooSmallFor("the instances of its cluster", budget.used(Share.REGISTRY) + lacking);
    }

    /** Logs the start of a shortage. Must be called regularly. */
    void check() {
        String why = notReadyBecause();
        if (!why.isEmpty() && !wasShort) {
            log.error("{}", why);
        }
        wasShort = !why.isEmpty();

        long used = budget.used(Share.REGISTRY);
        long capacity = budget.capacity(Share.REGISTRY);
        long refusalsNow = budget.refusals(Share.REGISTRY);
        boolean isFull = refusalsNow > refusals || used > capacity;
        if (isFull && !wasFull && !wasShort) {
            log.warn("{}", budget.tooSmallFor("more instances", used));
        }
        // A registry that stays near its limit is reported once.
        wasFull = isFull || (wasFull && used > capacity / 10 * 9);
        refusals = refusalsNow;
    }
}
