package io.rollcall.server.registry.watch.receipts;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Counts how many messages one watcher has confirmed. The node sends a receipt after the messages, in the same stream.
 * A returned receipt therefore proves that the watcher has received all earlier messages. Confined to the hub's loop.
 */
public final class Confirmation {

    /** The node asks again after this time, because a client does not retry a receipt that it failed to send. */
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(2);

    /**
     * A client that has not returned its receipt after this time counts as gone. A running client would have replaced a
     * silent stream after 25 s.
     */
    private static final Duration OVERDUE_AFTER = Duration.ofSeconds(30);

    private final Receipts receipts;
    private long confirmed;
    private @Nullable Awaited awaited;
    private long lastAskedAt;

    private record Awaited(UUID receipt, long messages, long since) {}

    public Confirmation(Receipts receipts) {
        this.receipts = receipts;
    }

    /** Whether the watcher has confirmed this number of messages. */
    public boolean covers(long messages) {
        if (awaited != null && !receipts.isOpen(awaited.receipt)) {
            confirmed = awaited.messages;
            awaited = null;
        }
        return confirmed >= messages;
    }

    /** Returns the receipt to send after this number of messages; empty if one was sent a moment ago. */
    public Optional<UUID> ask(long messages, long nowNanos) {
        if (awaited == null) {
            awaited = new Awaited(receipts.issue(), messages, nowNanos);
        } else if (nowNanos - lastAskedAt < REPEAT_AFTER.toNanos()) {
            return Optional.empty();
        }
        lastAskedAt = nowNanos;
        return Optional.of(awaited.receipt);
    }

    public boolean isOverdue(long nowNanos) {
        return awaited != null
                && receipts.isOpen(awaited.receipt)
                && nowNanos - awaited.since >= OVERDUE_AFTER.toNanos();
    }

    /** Frees the receipt of a watcher that has left. */
    public void cancel() {
        if (awaited != null) {
            receipts.take(awaited.receipt);
            awaited = null;
        }
    }
}
