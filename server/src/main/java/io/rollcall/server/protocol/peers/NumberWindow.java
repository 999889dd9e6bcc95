package io.rollcall.server.protocol.peers;

import java.util.BitSet;

/**
 * Replay protection: records which request numbers of a session were used. Requests may arrive out of order within the
 * window; numbers that are older count as used. Thread-safe.
 */
final class NumberWindow {
    static final int WIDTH = 1_024;

    /** One bit for each of the newest {@link #WIDTH} numbers, indexed by number modulo the width. Guarded by this. */
    private final BitSet used = new BitSet(WIDTH);

    private long newest;

    /** Marks a number as used. Returns false if it was used before, is older than the window, or is not positive. */
    synchronized boolean take(long number) {
        if (!isFree(number)) {
            return false;
        }
        if (number - newest >= WIDTH) {
            used.clear();
        } else {
            for (long skipped = newest + 1; skipped < number; skipped++) {
                used.clear(index(skipped));
            }
        }
        newest = Math.max(newest, number);
        used.set(index(number));
        return true;
    }

    synchronized boolean isFree(long number) {
        if (number <= 0 || number <= newest - WIDTH) {
            return false;
        }
        return number > newest || !used.get(index(number));
    }

    private static int index(long number) {
        return (int) (number % WIDTH);
    }
}
