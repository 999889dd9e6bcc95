package io.rollcall.server.registry;

import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Accepts the requests of trusted Eureka servers, and counts them. Thread-safe. */
public final class EurekaPeerRequests {
    private final Predicate<Caller> trust;
    private final LongAdder refused = new LongAdder();
    private final LongAdder batches = new LongAdder();
    private final LongAdder items = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    public record Totals(long batches, long items, long bytes, long refused) {
        public static final Totals NOTHING = new Totals(0, 0, 0, 0);
    }

    EurekaPeerRequests(Predicate<Caller> trust) {
        this.trust = trust;
    }

    /** The origin of a replicated request. The access file decides about the callers that it lists. */
    public RequestOrigin origin(Caller caller) {
        Identity identity = caller.identity();
        if (identity == null ? !trust.test(caller) : !identity.has(Role.EUREKA)) {
            refused.increment();
            throw new PeerRefusedException();
        }
        return RequestOrigin.EUREKA_PEER;
    }

    public void countBatch(int itemsInBatch, long bodyBytes) {
        batches.increment();
        items.add(itemsInBatch);
        bytes.add(bodyBytes);
    }

    public Totals totals() {
        return new Totals(batches.sum(), items.sum(), bytes.sum(), refused.sum());
    }
}
