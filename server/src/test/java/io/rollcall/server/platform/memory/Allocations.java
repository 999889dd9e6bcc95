package io.rollcall.server.platform.memory;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.IntConsumer;

/** Counts work in allocated bytes, because allocations do not depend on the machine's load. */
public final class Allocations {
    private static final int ROUNDS = 5;

    private Allocations() {}

    /** The bytes that this thread allocates for a read after a change, in the cheapest of some numbered rounds. */
    public static long ofReadAfter(IntConsumer change, Runnable read) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            change.accept(round);
            long before = threads.getCurrentThreadAllocatedBytes();
            read.run();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }
}
