package io.rollcall.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Everything in the folder {@code client} is a library for applications, apart from the sample. */
class PublishedModulesTest {
    private static final Path CLIENT = Path.of("").toAbsolutePath();
    private static final Path BOM = CLIENT.resolve("bom/pom.xml");

    private static List<Path> modules() throws IOException {
        try (Stream<Path> files = Files.find(CLIENT, 3, (file, attributes) -> file.endsWith("pom.xml"))) {
            return files.filter(pom -> !pom.startsWith(CLIENT.resolve("spring/sample")))
                    .toList();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<String> artifacts(String pom) {
        return Pattern.compile("<artifactId>(rollcall-[^<]+)</artifactId>")
                .matcher(pom)
                .results()
                .map(artifact -> artifact.group(1))
                .toList();
    }

    @Test
    void each_library_is_published() throws IOException {
        assertThat(modules())
                .hasSizeGreaterThan(3)
                .allSatisfy(pom -> assertThat(text(pom)).contains("<maven.deploy.skip>false</maven.deploy.skip>"));
    }

    @Test
    void the_bom_lists_each_library() throws IOException {
        List<String> libraries =
                modules().stream().map(pom -> artifacts(text(pom)).get(0)).toList();

        assertThat(artifacts(text(BOM))).containsExactlyInAnyOrderElementsOf(libraries);
    }
}
