package io.rollcall.server.platform.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.wire.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the files which Maven does not fill agree with {@code revision} in the root POM. Jar, archive, route and
 * metric take their version from the build.
 */
class VersionTest {
    private static List<String> versionsIn(String file, String prefix) throws IOException {
        return Pattern.compile(prefix + "(\\d+\\.\\d+\\.\\d+)")
                .matcher(Files.readString(Path.of("..", file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String revision() throws IOException {
        return versionsIn("pom.xml", "<revision>").get(0);
    }

    @Test
    void the_minor_number_is_the_release() throws IOException {
        assertThat(revision()).startsWith("0." + Releases.CURRENT + ".");
    }

    @Test
    void the_changelog_begins_with_this_version() throws IOException {
        assertThat(versionsIn("CHANGELOG.md", "## ")).startsWith(revision());
    }

    @ParameterizedTest
    @CsvSource({
        "server/deploy/helm/rollcall/Chart.yaml, '(?:version|appVersion): '",
        "server/deploy/kubernetes/kustomization.yaml, 'newTag: '",
        "client/spring/sample/pom.xml, <rollcall.version>",
        "CONTRIBUTING.md, rollcall-",
        "docs/install.md, (?:rollcall-|version `)",
        "docs/java-client.md, rollcall-client</artifactId>\\s*<version>",
        "docs/spring-boot.md, rollcall-spring-boot-starter</artifactId>\\s*<version>",
        "docs/kubernetes.md, (?:rollcall-|tag `)",
        "docs/kubernetes-services.md, rollcall-",
        "docs/upgrade.md, rollcall-"
    })
    void a_file_names_this_version(String file, String prefix) throws IOException {
        assertThat(versionsIn(file, prefix)).containsOnly(revision());
    }
}
