package io.rollcall.server.registry.watch.receipts;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * The receipts that this node has sent to watchers, and that they have not returned yet. A receipt is a random number
 * that only its watcher sees, so no other caller can return it. A watcher has at most one. Thread-safe.
 */
public final class Receipts {

    private final Set<UUID> open = ConcurrentHashMap.newKeySet();
    private final RandomGenerator random;

    /** @param random must not be predictable */
    public Receipts(RandomGenerator random) {
        this.random = random;
    }

    /** Returns empty for a text that is no receipt. */
    public static Optional<UUID> parse(String text) {
        try {
            return Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    UUID issue() {
        UUID receipt = new UUID(random.nextLong(), random.nextLong());
        open.add(receipt);
        return receipt;
    }

    boolean isOpen(UUID receipt) {
        return open.contains(receipt);
    }

    /** Accepts a receipt from a watcher. Returns false if this node is not waiting for it. */
    public boolean take(UUID receipt) {
        return open.remove(receipt);
    }
}
