package io.rollcall.server.platform.memory;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/** The largest heap of a process, and the memory of its machine or container. */
public record ProcessMemory(long heapBytes, long totalBytes) {
    public static final String ADVISED_OPTIONS = "ROLLCALL_JAVA_OPTS=-XX:MaxRAMPercentage=60";

    /** Part of the memory that the heap may use. Threads, compiled code and network buffers need the rest. */
    private static final double MAX_SHARE = 0.8;

    private static final int MIB = 1 << 20;

    /** Returns the sizes of this process. The memory is 0 if Java cannot report it. */
    public static ProcessMemory current() {
        long total;
        try {
            total = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
        } catch (RuntimeException | LinkageError | InternalError unknown) {
            // A node must also run without the module jdk.management, and with cgroups that Java cannot read.
            total = 0;
        }
        return new ProcessMemory(Runtime.getRuntime().maxMemory(), total);
    }

    /** Describes the problem if the heap leaves too little memory. */
    public Optional<String> shortage() {
        return totalBytes > 0 && heapBytes > MAX_SHARE * totalBytes
                ? Optional.of("The heap may grow to " + heapBytes / MIB + " MiB of " + totalBytes / MIB
                        + " MiB of memory. The node needs more beside it, and the system would end it.")
                : Optional.empty();
    }
}
