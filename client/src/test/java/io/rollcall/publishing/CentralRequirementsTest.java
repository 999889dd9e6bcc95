package io.rollcall.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CentralRequirementsTest {
    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <groupId>io.rollcall</groupId>
              <artifactId>rollcall-new</artifactId>
              <version>1.0</version>
              <name>New</name>
              <description>A new library.</description>
              <url>https://rollcall.example</url>
              <licenses><license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license></licenses>
              <developers><developer><name>The Rollcall developers</name></developer></developers>
              <scm>
                <connection>scm:git:https://rollcall.example</connection>
                <developerConnection>scm:git:https://rollcall.example</developerConnection>
                <url>https://rollcall.example</url>
              </scm>
              <dependencies>
                <dependency><groupId>io.rollcall</groupId><artifactId>rollcall-client</artifactId></dependency>
              </dependencies>
            </project>
            """;

    @TempDir
    private Path repository = Path.of(".");

    private Path folder;

    @BeforeEach
    void publish() throws IOException {
        Files.createDirectories(repository.resolve("rollcall-client/1.0"));
        folder = Files.createDirectories(repository.resolve("rollcall-new/1.0"));
        for (String file : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")) {
            for (String end : List.of("", ".asc", ".md5", ".sha1")) {
                Files.writeString(file(file + end), "");
            }
        }
        Files.writeString(file(".pom"), POM);
    }

    private Path file(String end) {
        return folder.resolve("rollcall-new-1.0" + end);
    }

    private List<String> missing() throws Exception {
        return CentralRequirements.missing(folder, file -> true);
    }

    @Test
    void a_complete_library_meets_them() throws Exception {
        assertThat(missing()).isEmpty();
    }

    @Test
    void a_bom_needs_no_jars() throws Exception {
        Files.writeString(file(".pom"), POM.replace("<name>New", "<packaging>pom</packaging><name>New"));
        for (String jar : List.of(".jar", "-sources.jar", "-javadoc.jar")) {
            for (String end : List.of("", ".asc", ".md5", ".sha1")) {
                Files.delete(file(jar + end));
            }
        }

        assertThat(missing()).isEmpty();
    }

    @Test
    void each_missing_element_and_file_is_named() throws Exception {
        Files.writeString(
                file(".pom"),
                POM.replace("<url>https://rollcall.example</url>", "").replace("A new library.", " "));
        Files.delete(file("-javadoc.jar"));
        Files.delete(file(".jar.asc"));
        Files.delete(file(".pom.sha1"));

        assertThat(missing())
                .containsExactly(
                        "no description in " + file(".pom"),
                        "no url in " + file(".pom"),
                        "no scm/url in " + file(".pom"),
                        "no " + file("-javadoc.jar"),
                        "no " + file(".jar.asc"),
                        "no " + file(".pom.sha1"));
    }

    @Test
    void a_wrong_signature_is_named() throws Exception {
        assertThat(CentralRequirements.missing(folder, file -> !file.endsWith("rollcall-new-1.0-sources.jar")))
                .containsExactly("wrong signature of " + file("-sources.jar"));
    }

    @Test
    void the_jar_of_the_tests_is_not_published() throws Exception {
        Files.writeString(file("-tests.jar"), "");

        assertThat(missing()).containsExactly("not expected: " + file("-tests.jar") + "; add -Dmaven.test.skip");
    }

    @Test
    void a_module_that_the_pom_names_has_to_be_published() throws Exception {
        Files.writeString(file(".pom"), POM.replace("rollcall-client", "rollcall-server"));

        assertThat(missing()).containsExactly("rollcall-server is not published, but named in " + file(".pom"));
    }

    @Test
    void a_snapshot_is_no_release() throws Exception {
        Path snapshot = Files.createDirectories(repository.resolve("rollcall-new/1.0-SNAPSHOT"));
        Files.writeString(snapshot.resolve("rollcall-new-1.0-SNAPSHOT.pom"), POM);

        assertThat(CentralRequirements.missing(snapshot, file -> true))
                .contains("1.0-SNAPSHOT is no release: add -Prelease");
    }

    @Test
    void a_module_without_a_pom_is_not_published() throws Exception {
        Files.delete(file(".pom"));

        assertThat(missing()).containsExactly("no " + file(".pom"));
    }
}
