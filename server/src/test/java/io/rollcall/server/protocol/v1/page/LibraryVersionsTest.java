package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** npm cannot read the POM, so {@code package.json} repeats the versions of the page's libraries. */
class LibraryVersionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"preact", "uplot"})
    void the_type_check_uses_the_version_that_the_jar_has(String library) throws IOException {
        String version = JsonText.read(Files.readString(Path.of("package.json")))
                .requiredAt("/devDependencies/" + library)
                .asText();

        assertThat(PageFiles.class.getResource("/META-INF/resources/webjars/" + library + "/" + version + "/LICENSE"))
                .as("the WebJar of %s %s", library, version)
                .isNotNull();
    }
}
