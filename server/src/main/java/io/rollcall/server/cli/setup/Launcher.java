package io.rollcall.server.cli.setup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * How the user started this program, for commands that are printed.
 *
 * @param words starts the program again from any folder, in a POSIX shell
 */
public record Launcher(String words) {
    /** The start script sets this system property to its path, or to its name if the shell finds it by that. */
    private static final String SCRIPT = "rollcall.launcher";

    public static Launcher of(Properties system, Map<String, String> environment) {
        String script = system.getProperty(SCRIPT);
        if (script != null) {
            return new Launcher(quoted(script));
        }
        String classPath = system.getProperty("java.class.path", "");
        if (!classPath.endsWith(".jar") || classPath.contains(File.pathSeparator)) {
            return new Launcher("rollcall");
        }
        Path java = Path.of(system.getProperty("java.home"), "bin", "java");
        String program = isInPath(java, environment.getOrDefault("PATH", "")) ? "java" : quoted(java.toString());
        return new Launcher(program + " -jar " + absolute(Path.of(classPath)));
    }

    /** Whether the shell finds this JVM by the name {@code java}. */
    private static boolean isInPath(Path java, String path) {
        Optional<Path> found = Arrays.stream(path.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "java"))
                .filter(Files::isExecutable)
                .findFirst();
        try {
            return found.isPresent() && Files.isSameFile(found.get(), java);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns a path as one word that means the same in every folder. */
    static String absolute(Path path) {
        return quoted(path.toAbsolutePath().normalize().toString());
    }

    static String quoted(String word) {
        return word.matches("[\\w./:,@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
