package io.rollcall.benchmarks.spring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.ref.Reference;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Measures the start of a registry client from inside its JVM. It runs on the class path of either client. */
public final class ClientProbe {
    /** The printed result: milliseconds until ready, bytes of heap, and instances that the look-ups returned. */
    public static final Pattern RESULT = Pattern.compile("^READY (\\d+) (\\d+) (\\d+)$");

    private ClientProbe() {}

    /**
     * Starts a client, looks up each application once, and prints the {@link #RESULT}.
     *
     * @param start returns the client's look-up, which counts the instances of an application
     */
    public static void measure(String[] applications, Supplier<ToIntFunction<String>> start) {
        // SLF4J opens every jar to find its provider, so the jars' indexes do not count as the client's heap.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        long heapBefore = liveHeap();
        long started = System.nanoTime();
        ToIntFunction<String> lookUp = start.get();
        int found = Stream.of(applications).mapToInt(lookUp).sum();
        long millis = (System.nanoTime() - started) / 1_000_000;
        try {
            System.out.println("READY " + millis + " " + (liveHeap() - heapBefore) + " " + found);
        } finally {
            Reference.reachabilityFence(lookUp);
        }
    }

    private static long liveHeap() {
        // The second collection frees what weak references and cleaners released after the first.
        System.gc();
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
