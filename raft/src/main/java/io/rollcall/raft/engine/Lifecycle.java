package io.rollcall.raft.engine;

import io.rollcall.raft.model.StoreStatus.State;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** State of a store, with its reason. CLOSED is final, and FAILED can only change to CLOSED. Thread-safe. */
public final class Lifecycle {
    private static final Logger log = LoggerFactory.getLogger(Lifecycle.class);

    private volatile Phase phase = new Phase(State.ASLEEP, "", false);

    /**
     * The state at one moment.
     *
     * @param blocked whether the engine failed to start, for the reason in {@code why}. Writes are then refused at once
     *     while the start is retried
     */
    public record Phase(State state, String why, boolean blocked) {
        /** Reason for refusing every request until the store is opened anew; empty if there is none. */
        public Optional<String> outOfService() {
            return switch (state) {
                case CLOSED -> Optional.of("the store of the persistent entries is closed");
                case FAILED -> Optional.of("the persistent entries are out of service: " + why);
                default -> Optional.empty();
            };
        }
    }

    public Phase now() {
        return phase;
    }

    public State state() {
        return phase.state();
    }

    /** Changes from asleep to starting, and returns whether the store was asleep. */
    public boolean wake() {
        if (state() != State.ASLEEP) {
            return false; // Each command calls this method, so most calls take no lock.
        }
        synchronized (this) {
            boolean asleep = state() == State.ASLEEP;
            if (asleep) {
                phase = new Phase(State.STARTING, "", false);
            }
            return asleep;
        }
    }

    public void become(State state, String why) {
        change(new Phase(state, why, false));
    }

    public void block(String why) {
        change(new Phase(State.STALLED, why, true));
    }

    /** Logs each change once, however often the start is retried. Keeps the first failure: later ones follow from it. */
    private synchronized void change(Phase next) {
        if (phase.outOfService().isPresent() || next.equals(phase)) {
            return;
        }
        phase = next;
        if (next.blocked() || next.state() == State.FAILED) {
            log.error("persistent entries are out of service: {}", next.why());
        } else if (next.state() == State.STALLED) {
            log.warn("persistent entries: {}", next.why());
        } else {
            log.info("persistent entries: {}{}", next.state(), next.why().isEmpty() ? "" : ", " + next.why());
        }
    }

    /** Records an obstacle that the first write will meet, while the store is still asleep. */
    public synchronized void expectObstacle(String obstacle) {
        if (state() == State.ASLEEP) {
            phase = new Phase(State.ASLEEP, obstacle, false);
        }
    }

    public synchronized State close() {
        State before = state();
        phase = new Phase(State.CLOSED, "", false);
        return before;
    }
}
