package io.rollcall.server.process;

import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Archives of loaded classes, with which a server starts in about 60 % of the time. One costs about two starts, so only
 * the profile {@code system} names a folder for them, with {@code -Dclass.archives}.
 */
final class StartArchive {
    private static final Set<Path> TRIED = new HashSet<>();

    private StartArchive() {}

    /**
     * Adds the options for an archive to the arguments of {@code java}, and creates the archive if it is missing.
     *
     * @param jar a change of this file outdates the archive
     * @param exercise starts the given arguments in a folder, and returns when the process has loaded its classes
     */
    static synchronized List<String> speedUp(
            List<String> program, Path jar, BiFunction<List<String>, Path, TestProcess> exercise) {
        String folder = System.getProperty("class.archives", "");
        if (folder.isEmpty()) {
            return program;
        }
        try {
            int key = Objects.hash(program, Files.getLastModifiedTime(jar).toMillis(), Runtime.version() + "");
            Path archive = Files.createDirectories(Path.of(folder).toAbsolutePath())
                    .resolve(Integer.toHexString(key) + ".jsa");

            // Other JVMs of the tests wait for the archive, instead of creating it too.
            try (FileChannel lock =
                    FileChannel.open(Path.of(archive + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                if (TRIED.add(archive) && !Files.exists(archive)) {
                    Path own = Files.createTempDirectory(archive.getParent(), "exercise");
                    Path written = own.resolve("classes.jsa");
                    exercise.apply(with("-XX:ArchiveClassesAtExit=" + written, program), own)
                            .stop();
                    if (Files.exists(written)) {
                        Files.move(written, archive);
                    }
                }
            }
            return Files.exists(archive) ? with("-XX:SharedArchiveFile=" + archive, program) : program;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static List<String> with(String option, List<String> program) {
        return Stream.concat(Stream.of(option, "-Xlog:cds=off", "-Xlog:cds+dynamic=off"), program.stream())
                .toList();
    }
}
