package io.rollcall.benchmarks;

import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The resources that a process uses, as Linux and {@code jcmd} report them. */
public record ProcessUsage(long pid) {
    /** Matches once for G1, and for each generation of another collector. */
    private static final Pattern USED = Pattern.compile("K, used (\\d+)K");
    /** Unit of processor time in {@code /proc}. */
    private static final int TICKS_A_SECOND = 100;

    /** Processor time so far, user and system. */
    public long cpuMillis() {
        return cpuMillis(read("stat"));
    }

    /** The part of {@link #cpuMillis} that the JVM's running JIT compiler threads have used. */
    public long compilerMillis() throws IOException {
        long millis = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                try {
                    String stat = Files.readString(thread.resolve("stat"));
                    millis += stat.contains(" CompilerThre") ? cpuMillis(stat) : 0;
                } catch (IOException ended) {
                    // A thread has ended since the listing.
                }
            }
        }
        return millis;
    }

    public double residentMib() {
        return Long.parseLong(read("status").replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1")) / 1_024.0;
    }

    private static long cpuMillis(String stat) {
        // The name, in parentheses, may contain blanks. User and system time are the 12th and 13th field after it.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * 1_000 / TICKS_A_SECOND;
    }

    private String read(String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/" + file));
        } catch (IOException gone) {
            throw new UncheckedIOException("process " + pid + " is gone", gone);
        }
    }

    /** Used heap in bytes after two full collections. */
    public long settledHeap() {
        jcmd("GC.run");
        jcmd("GC.run");
        return USED.matcher(jcmd("GC.heap_info"))
                .results()
                .map(used -> Long.parseLong(used.group(1)) * 1_024)
                .reduce(Long::sum)
                .orElseThrow(() -> new IllegalStateException("the output of jcmd has no heap size"));
    }

    /** Runs a {@code jcmd} command in the JVM and returns its output. */
    public String jcmd(String... words) {
        List<String> command = new ArrayList<>(List.of(TestProcess.javaHome("jcmd"), String.valueOf(pid)));
        command.addAll(List.of(words));
        return TestProcess.run(Duration.ofMinutes(1), command);
    }
}
