package io.rollcall.server.deploy;

import io.rollcall.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Finds the release archive, which has to be built before. Skips the test without one. */
public final class ReleaseArchive {
    private ReleaseArchive() {}

    /** Returns the newest archive. */
    public static Path newest() throws IOException {
        try (Stream<Path> built = Files.list(Path.of("target"))) {
            return Needs.file(
                    built.filter(file -> file.getFileName().toString().matches("rollcall-[\\d.]+\\.tar\\.gz"))
                            .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                            .orElse(Path.of("target", "rollcall-VERSION.tar.gz")),
                    "mvn -Prelease -Dmaven.test.skip");
        }
    }
}
