package io.rollcall.replication.replica.state;

/**
 * Receives every change to the shown instances, in order, before the operation that made it returns. A renewal is not a
 * change.
 */
@FunctionalInterface
public interface ChangeListener {
    /**
     * {@link LiveInstance#action()} tells what changed. Must return quickly, because no other change is made meanwhile.
     */
    void changed(LiveInstance instance);
}
