package io.rollcall.server.platform.issuers;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the memory of the tokens that wait for verification. A token is refused if its sender's address would then use
 * more memory than is free. A flood from a few addresses therefore leaves room for other senders. Thread-safe.
 */
final class WaitingTokens {
    static final int MAX_BYTES = 4 << 20;

    /** The heap of a waiting token's task, futures and parsed request. */
    private static final int OVERHEAD_BYTES = 2_048;

    private final Map<InetAddress, Integer> heldBytes = new HashMap<>();
    private int freeBytes = MAX_BYTES;

    /**
     * Reserves memory for a waiting token, or returns false if there is no room. After a success, the caller must later
     * call {@link #remove}.
     */
    synchronized boolean add(String token, InetAddress sender) {
        int held = heldBytes.getOrDefault(sender, 0) + bytes(token);
        if (held > freeBytes) {
            return false;
        }
        heldBytes.put(sender, held);
        freeBytes -= bytes(token);
        return true;
    }

    synchronized void remove(String token, InetAddress sender) {
        freeBytes += bytes(token);
        heldBytes.computeIfPresent(sender, (address, held) -> held == bytes(token) ? null : held - bytes(token));
    }

    /** Whether an eighth of the memory is in use, which is about 130 usual tokens. */
    synchronized boolean isFilling() {
        return MAX_BYTES - freeBytes > MAX_BYTES / 8;
    }

    /** Counts the token twice, because its request holds a second copy. */
    private static int bytes(String token) {
        return OVERHEAD_BYTES + 2 * token.length();
    }
}
