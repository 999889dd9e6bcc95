package io.rollcall.spring;

import java.util.ArrayDeque;
import java.util.Queue;

/** Keeps calls in order until they are released. From then on, it runs each call at once. Thread-safe. */
final class DeferredCalls {
    private final Queue<Runnable> deferred = new ArrayDeque<>();
    private boolean released;

    /** @param call must not block */
    synchronized void run(Runnable call) {
        if (released) {
            call.run();
        } else {
            deferred.add(call);
        }
    }

    synchronized void release() {
        released = true;
        while (!deferred.isEmpty()) {
            deferred.remove().run();
        }
    }

    /** Drops the calls that are deferred. Returns whether there were any. */
    synchronized boolean drop() {
        boolean any = !deferred.isEmpty();
        deferred.clear();
        return any;
    }
}
