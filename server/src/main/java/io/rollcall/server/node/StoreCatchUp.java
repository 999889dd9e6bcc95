package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.replication.ReplicatorSettings;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits after the start until this node shows all persistent entries that were committed before. The node answers no
 * reads meanwhile, so the wait ends after {@code sync.timeout}, or soon if the node has its entries and can reach no
 * majority. The time for reading its own log does not count, because that needs no other node.
 */
final class StoreCatchUp {
    private static final Logger log = LoggerFactory.getLogger(StoreCatchUp.class);

    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final Duration LATER_INTERVAL = Duration.ofSeconds(1);

    /** Number of elections with neither a leader nor a majority, after which the node continues with its entries. */
    private static final int ELECTIONS = 4;

    private final PersistentStore store;
    private final Loop loop;
    private final Duration timeout;
    private final Duration timeoutAlone;
    private final boolean hasOtherMembers;
    /** Time since the node has read its log, and the last part of it with neither leader nor majority. Belong to the loop. */
    private Duration waited = Duration.ZERO;

    private Duration alone = Duration.ZERO;
    private volatile boolean over;
    private volatile boolean complete;

    StoreCatchUp(Config config, PersistentStore store, Loop loop) {
        this.store = store;
        this.loop = loop;
        this.timeout = config.get(ReplicatorSettings.class).syncTimeout();
        this.timeoutAlone = config.get(Keys.RAFT_ELECTION).multipliedBy(2L * ELECTIONS);
        this.hasOtherMembers = config.get(Keys.RAFT_MEMBERS).size() > 1;
    }

    void start() {
        if (store.status().state() == State.ASLEEP) {
            complete = true;
            over = true;
            return;
        }
        loop.after(INTERVAL, this::checkTime);
        readBarrier();
    }

    /** Repeats a barrier until it succeeds, even after the wait is over. */
    private void readBarrier() {
        CompletableFuture<?> _ = store.barrier().thenAccept(result -> {
            if (result instanceof ProposeResult.Committed) {
                if (over) {
                    log.info("the persistent entries are up to date now");
                }
                complete = true;
                over = true;

            } else {
                loop.after(over ? LATER_INTERVAL : INTERVAL, this::readBarrier);
            }
        });
    }

    private void checkTime() {
        if (over) {
            return;
        }
        StoreStatus status = store.status();
        boolean reading = isReadingItsLog(status);
        // A majority has a leader soon, or has one that still has to find the new address of this node.
        boolean hasSource = status.leader() != null || status.reachesMajority() || status.state() == State.JOINING;
        waited = reading ? Duration.ZERO : waited.plus(INTERVAL);
        alone = reading || hasSource ? Duration.ZERO : alone.plus(INTERVAL);
        boolean cutOff = status.appliedIndex() >= 0 && alone.compareTo(timeoutAlone) >= 0;
        if (!cutOff && waited.compareTo(timeout) < 0) {
            loop.after(INTERVAL, this::checkTime);
            return;
        }
        log.warn(
                "the persistent entries are not up to date after {} ms{}; this node goes on with those it knows. Do most"
                        + " members run?",
                waited.toMillis(),
                cutOff ? ", because this node reaches no majority of the members" : "");
        over = true;
    }

    private boolean isReadingItsLog(StoreStatus status) {
        // If the log names other members, the node waits for them, even if the settings name none.
        boolean hasNoOthers = !hasOtherMembers && status.members().size() <= 1;
        return (status.state() == State.STARTING && status.why().isEmpty())
                || (status.state() == State.RUNNING && hasNoOthers);
    }

    boolean isOver() {
        return over;
    }

    /** Whether the node has shown all entries that were committed before its start. */
    boolean isComplete() {
        return complete;
    }
}
