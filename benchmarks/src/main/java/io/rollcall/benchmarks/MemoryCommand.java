package io.rollcall.benchmarks;

import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.view.Query;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Measures the heap of a registry with 100,000 instances in 1,000 applications, including the cached compressed answer.
 * The figure is the difference between full collections with and without the registry.
 */
final class MemoryCommand {
    private static final Fleet FLEET = new Fleet(1_000, 100);
    /** Flags of the measuring JVM. Heap figures depend on the size of references, and so on {@code -Xmx}. */
    private static final List<String> FLAGS = List.of("-Xmx2g", "-XX:+UseG1GC");

    private static final Duration LONGEST = Duration.ofMinutes(20);

    private MemoryCommand() {}

    static void run(String[] arguments) throws Exception {
        if (arguments.length == 1 && arguments[0].equals("here")) {
            measure();
        } else {
            int status = TestProcess.start(Jvm.command(FLAGS, Main.class, "memory", "here"), System.out::println)
                    .awaitEnd(LONGEST);
            if (status != 0) {
                throw new IOException("the measuring process ended with " + status);
            }
        }
    }

    private static void measure() throws JMException {
        System.out.println(Machine.describe());
        warmUp();
        long without = settledHeap();
        InProcess node = new InProcess();
        long json = 0;
        for (int i = 0; i < FLEET.size(); i++) {
            byte[] body = EurekaJson.registration(FLEET.instance(i));
            node.register(body);
            var held = node.replica().get(FLEET.instance(i).key());
            json += held == null ? 0 : node.reader().entity(held).length;
        }
        int answer = node.read(Query.ALL).length();
        report("with all of them still told in deltas", without, settledHeap(), json, answer);
        node.outliveDeltas();
        answer = node.read(Query.ALL).length();
        report("once deltas no longer tell of them", without, settledHeap(), json, answer);
        System.out.println(histogram());
        if (node.replica().size() != FLEET.size()) {
            throw new IllegalStateException("registered " + node.replica().size());
        }
    }

    /** Loads classes and fills pools that do not depend on the size of the registry. */
    private static void warmUp() {
        InProcess small = new InProcess();
        small.registerAll(new Fleet(2, 100));
        small.read(Query.ALL);
    }

    private static void report(String when, long without, long with, long json, int answer) {
        System.out.printf(
                Locale.ROOT,
                "%s: %d instances of %d bytes of JSON each, full answer %.1f MB compressed: %.1f MB of heap,"
                        + " %d bytes per instance%n",
                when,
                FLEET.size(),
                json / FLEET.size(),
                answer / 1e6,
                (with - without) / 1e6,
                (with - without) / FLEET.size());
    }

    private static long settledHeap() {
        long used = Long.MAX_VALUE;
        for (int round = 0; round < 4; round++) {
            ManagementFactory.getMemoryMXBean().gc();
            used = Math.min(
                    used,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return used;
    }

    private static String histogram() throws JMException {
        Object answer = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[] {}},
                        new String[] {String[].class.getName()});
        return String.join("\n", answer.toString().lines().limit(28).toList());
    }
}
