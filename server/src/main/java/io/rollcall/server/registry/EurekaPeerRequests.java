package io.rollcall.server.registry;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import java.net.InetAddress;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Accepts the requests of trusted Eureka servers, and counts them. Thread-safe. */
public final class EurekaPeerRequests {
    private final Predicate<Sender> trust;
    private final LongAdder refused = new LongAdder();
    private final LongAdder batches = new LongAdder();
    private final LongAdder items = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    /**
     * What a node knows of a sender that claims to be a Eureka server.
     *
     * @param identity its line in the access file; null without an access file, or if it has no line there
     */
    public record Sender(
            @Nullable InetAddress address,
            @Nullable String authorization,
            @Nullable Identity identity) {

        @Override
        public String toString() {
            return "sender at " + address;
        }
    }

    public record Totals(long batches, long items, long bytes, long refused) {
        public static final Totals NOTHING = new Totals(0, 0, 0, 0);
    }

    EurekaPeerRequests(Predicate<Sender> trust) {
        this.trust = trust;
    }

    /** Whether a sender may replicate; counts a refusal. The access file decides about the senders that it lists. */
    public boolean accepts(Sender sender) {
        Identity identity = sender.identity();
        boolean isTrusted = identity == null ? trust.test(sender) : identity.has(Role.EUREKA, Namespace.PUBLIC);
        if (!isTrusted) {
            refused.increment();
        }
        return isTrusted;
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
