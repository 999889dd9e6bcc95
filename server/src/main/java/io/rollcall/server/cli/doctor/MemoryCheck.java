package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the heap with the memory of the machine or container.
 *
 * @param heapBytes the largest heap of this process, which has the options of a node if the same script started it
 * @param totalBytes what the machine or container has
 */
record MemoryCheck(Config config, long heapBytes, long totalBytes) implements Check {
    /** Part of the memory that the heap may use. Threads, compiled code and network buffers need the rest. */
    private static final double MAX_SHARE = 0.8;

    private static final int MIB = 1 << 20;

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        if (totalBytes > 0 && heapBytes > MAX_SHARE * totalBytes) {
            found.add(Finding.problem(
                    "The heap may grow to " + heapBytes / MIB + " MiB of " + totalBytes / MIB
                            + " MiB of memory. The node needs more beside it, and the system would end it.",
                    "ROLLCALL_JAVA_OPTS=-XX:MaxRAMPercentage=60"));
        }
        int cache = config.get(Keys.CACHE);
        if ((long) cache * MIB > heapBytes / 2) {
            found.add(Finding.problem(
                    "cache-mib is " + cache + ", more than half of the heap of " + heapBytes / MIB + " MiB.",
                    new ConfigLine(config).with(Keys.CACHE, "0")));
        }
        return found.isEmpty()
                ? List.of(Finding.ok(
                        "The heap may take " + heapBytes / MIB + " of " + totalBytes / MIB + " MiB of memory."))
                : found;
    }
}
