package io.rollcall.spring;

import io.rollcall.testkit.PrivateRepository;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sample outside of the checkout, with Rollcall from a local repository that has nothing but what a clone of the
 * checkout installs. Only committed files are in the clone.
 */
final class InstalledSample implements AutoCloseable {
    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final Path folder;
    private final Path clone;
    private final PrivateRepository repository;

    InstalledSample(Path folder) throws IOException {
        this.folder = folder;
        clone = folder.resolve("rollcall");
        repository = new PrivateRepository(folder.resolve("repository"));
        TestProcess.run(PATIENCE, List.of("git", "clone", "-q", "" + CHECKOUT.toUri(), "" + clone));
        maven(
                clone,
                "install -Prelease -Dproject.home=https://rollcall.example -Dmaven.test.skip -Dmaven.javadoc.skip -am "
                        + "-pl client/bom,client/spring,client/spring-test");
    }

    private void maven(Path project, String arguments) {
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", "" + project));
        command.add(repository.mavenOption());
        command.addAll(List.of(arguments.split(" ")));
        TestProcess.run(PATIENCE, command);
    }

    /** Returns the jar of the server. */
    Path server() {
        return clone.resolve("server/target/rollcall.jar");
    }

    /** Builds the applications in a folder of their own, which it returns. */
    Path built(String boot) throws IOException {
        Path sample = folder.resolve("sample-" + boot);
        if (Files.exists(sample)) {
            return sample;
        }
        Path source = clone.resolve("client/spring/sample");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, sample.resolve(source.relativize(file)));
            }
        }
        String cloud = boot.startsWith("3.") ? "2025.0.0" : "2026.0.1";
        maven(
                sample,
                "package -Drollcall.version=0.9.0 -Dspring.boot.version=" + boot + " -Dspring.cloud.version=" + cloud);
        return sample;
    }

    @Override
    public void close() throws IOException {
        repository.close();
    }
}
