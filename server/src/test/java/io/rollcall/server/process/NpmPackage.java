package io.rollcall.server.process;

import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/** A Node.js program of the tests, with a lock file for its dependencies. */
public final class NpmPackage {
    private NpmPackage() {}

    /** Installs the program in a folder, and returns its path there. Skips the test if there is no Node.js. */
    public static Path install(Path program, Path folder) throws IOException {
        Needs.program("npm", "download Node.js 26 from nodejs.org");
        Files.createDirectories(folder);
        for (String file : List.of(
                "package.json", "package-lock.json", program.getFileName().toString())) {
            Files.copy(program.resolveSibling(file), folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        TestProcess.run(
                Duration.ofMinutes(3),
                List.of(
                        "npm",
                        "ci",
                        "--prefix",
                        folder.toAbsolutePath().toString(),
                        "--ignore-scripts",
                        "--no-audit",
                        "--no-fund"));
        return folder.resolve(program.getFileName());
    }
}
