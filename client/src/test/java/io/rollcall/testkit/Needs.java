package io.rollcall.testkit;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Skips a test if the machine lacks something that it needs, and prints the command that provides it. */
public final class Needs {
    /** Maven sends {@code System.err} to a file, but shows the standard error of the process. */
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private static final Set<String> PRINTED = ConcurrentHashMap.newKeySet();

    private Needs() {}

    /** Returns the path of a program on the PATH, or in {@code /usr/sbin}, where Debian installs servers. */
    public static Path program(String name, String installCommand) {
        String folders = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
        return Stream.of(folders.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseGet(() -> skip(name + " is missing. Install it: " + installCommand));
    }

    /** Returns the absolute path of a file that a command builds, such as a jar. */
    public static Path file(Path file, String buildCommand) {
        Path absolute = file.toAbsolutePath().normalize();
        return Files.exists(absolute) ? absolute : skip(absolute + " is missing. Build it: " + buildCommand);
    }

    /** Requires root. The purpose completes "only root can", such as "mount a disk". */
    public static void root(String purpose) {
        that(System.getProperty("user.name").equals("root"), "only root can " + purpose + ". Run Maven with sudo");
    }

    /** Requires a condition. The advice says what is missing, and how to get it. */
    public static void that(boolean isThere, String advice) {
        if (!isThere) {
            skip(advice);
        }
    }

    private static Path skip(String advice) {
        if (PRINTED.add(advice)) {
            CONSOLE.println("Tests are skipped: " + advice);
        }
        return Assumptions.abort(advice);
    }
}
