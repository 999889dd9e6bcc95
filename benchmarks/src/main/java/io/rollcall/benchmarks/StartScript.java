package io.rollcall.benchmarks;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the JVM flags with which operators run a node on this machine. */
public final class StartScript {
    /** Replaces the JVM. */
    private static final String PRINT_ARGUMENTS = "#!/bin/sh\nprintf '%s\\n' \"$@\"\n";

    private StartScript() {}

    /**
     * Returns the flags that the start script passes to this JDK, followed by {@code more}, which override them. A
     * class archive is not among them, because its effect would depend on earlier runs.
     *
     * @param jar the server; the script is expected in {@code ../bin}, or in this project
     */
    public static List<String> flags(Path jar, List<String> more) throws IOException {
        Path beside = jar.toAbsolutePath().resolveSibling("../bin/rollcall").normalize();
        Path script = Files.exists(beside) ? beside : Path.of("server/bin/rollcall");
        if (!Files.exists(script)) {
            throw new IOException("neither " + beside + " nor " + script + " exists: run from the root of the project");
        }
        return flags(script, Path.of(System.getProperty("java.home"), "release"), more);
    }

    static List<String> flags(Path script, Path release, List<String> more) throws IOException {
        Path folder = Files.createTempDirectory("rollcall-benchmark-");
        try {
            Path copy = Files.copy(script, folder.resolve("rollcall"));
            Files.createFile(folder.resolve("rollcall.jar"));
            Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
            Files.writeString(java, PRINT_ARGUMENTS);
            if (!java.toFile().setExecutable(true)) {
                throw new IOException(java + " cannot be made executable");
            }
            Files.copy(release, folder.resolve("jdk/release"));
            ProcessBuilder program = new ProcessBuilder("bash", copy.toString()).redirectErrorStream(true);
            Map<String, String> environment = program.environment();
            environment.keySet().removeIf(name -> name.startsWith("ROLLCALL") || name.equals("XDG_CACHE_HOME"));
            environment.remove("HOME");
            environment.put("JAVA_HOME", folder.resolve("jdk").toString());
            // The script chooses its flags by the collector, the heap size and the compilers, so pass it only those
            // options. Other options may contain spaces, at which the script would split them.
            List<String> choices = more.stream()
                    .filter(flag -> flag.matches("-XX:\\+Use\\w*GC|-Xmx\\w+|-XX:[+-]?Tier\\S+"))
                    .toList();
            environment.put("ROLLCALL_JAVA_OPTS", String.join(" ", choices));
            TestProcess process = TestProcess.start(program, line -> {});
            int exit = process.awaitEnd(Eventually.PATIENCE);
            List<String> printed = process.output().lines().toList();
            int end = printed.indexOf("-jar");
            if (exit != 0 || end < 0) {
                throw new IOException(script + " ended with " + exit + ": " + process.output());
            }
            List<String> flags = new ArrayList<>(printed.subList(0, end - choices.size()));
            flags.addAll(more);
            return List.copyOf(flags);
        } finally {
            Disk.remove(folder);
        }
    }
}
