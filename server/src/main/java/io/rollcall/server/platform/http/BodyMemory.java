package io.rollcall.server.platform.http;

import static io.rollcall.server.platform.memory.Share.REQUEST_BODIES;

import io.rollcall.server.platform.memory.HeapBudget;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.glassfish.grizzly.http.server.Response;

/**
 * Counts the large bodies of one kind of request in the heap budget, each from its arrival until the answer. One body
 * always fits, whatever its size. Thread-safe.
 */
final class BodyMemory {
    /** The first bytes of each body count with its connection, and are never refused. */
    static final int SMALL_BYTES = 16_384;

    private final HeapBudget budget;
    private final boolean isReserved;

    /** Guarded by this. */
    private long used;

    /** @param isReserved whether these bodies get half of the capacity even if other kinds have used all of it */
    BodyMemory(HeapBudget budget, boolean isReserved) {
        this.budget = budget;
        this.isReserved = isReserved;
    }

    /** The memory that one body uses. Any thread may release it. After the release it cannot grow again. */
    final class Share extends EmptyCompletionHandler<Response> {
        private final CompletionHandler<Response> next;
        private int taken;
        private boolean ended;

        Share(CompletionHandler<Response> next) {
            this.next = next;
        }

        /** Reserves memory for a body of this length. Returns false if the budget has no room. */
        boolean growTo(int length) {
            synchronized (BodyMemory.this) {
                int more = length - SMALL_BYTES - taken;
                if (more <= 0) {
                    return true;
                }
                boolean fits = used == taken
                        || more <= budget.room(REQUEST_BODIES)
                        || (isReserved && used + more <= budget.capacity(REQUEST_BODIES) / 2);
                if (ended || !fits) {
                    return false;
                }
                budget.take(REQUEST_BODIES, more);
                used += more;
                taken += more;
                return true;
            }
        }

        /** Counts a refusal, and returns the message for the caller. */
        String refuse() {
            return budget.refuse(REQUEST_BODIES);
        }

        private void end() {
            synchronized (BodyMemory.this) {
                ended = true;
                budget.giveBack(REQUEST_BODIES, taken);
                used -= taken;
                taken = 0;
            }
        }

        @Override
        public void completed(Response response) {
            end();
            next.completed(response);
        }

        @Override
        public void cancelled() {
            end();
            next.cancelled();
        }
    }
}
