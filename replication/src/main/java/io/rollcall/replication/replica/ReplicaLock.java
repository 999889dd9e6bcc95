package io.rollcall.replication.replica;

import java.util.function.Supplier;

/**
 * The lock that guards the state of a replica. An operation may run another one. Most operations take some microseconds,
 * so this is a monitor: a thread that finds it taken spins for a moment before it sleeps.
 */
public final class ReplicaLock {
    public synchronized <T> T call(Supplier<T> operation) {
        return operation.get();
    }

    public synchronized void run(Runnable operation) {
        operation.run();
    }
}
