package io.rollcall.server.platform.measurement;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/**
 * How full the heap of this process is.
 *
 * @param liveBytes what the last garbage collection of each part of the heap left. Free memory would say little, because
 *     the JVM collects only when it needs room
 * @param maxBytes the size to which the heap may grow
 */
public record HeapUse(long liveBytes, long maxBytes) {
    public static HeapUse now() {
        long live = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
        return new HeapUse(live, Runtime.getRuntime().maxMemory());
    }
}
