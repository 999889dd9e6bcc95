package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.ProcessMemory;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the heap with the memory of the machine or container.
 *
 * @param heapBytes the largest heap of this process, which has the options of a node if the same script started it
 * @param totalBytes what the machine or container has
 */
record MemoryCheck(Config config, long heapBytes, long totalBytes) implements Check {
    private static final int MIB = 1 << 20;

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        new ProcessMemory(heapBytes, totalBytes)
                .shortage()
                .ifPresent(problem -> found.add(Finding.problem(problem, ProcessMemory.ADVISED_OPTIONS)));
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
