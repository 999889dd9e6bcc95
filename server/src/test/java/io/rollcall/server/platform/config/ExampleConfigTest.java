package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.Features;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the example configuration of the release archive, in which {@code #key: value} is a setting to uncomment. */
class ExampleConfigTest {
    private static final Path EXAMPLE = Path.of("conf", "rollcall.yaml");

    @Test
    void the_example_as_it_is_changes_nothing() {
        assertThat(Features.resolve(Optional.of(EXAMPLE), Map.of(), Map.of()).describe())
                .isEqualTo(Features.config(Map.of()).describe());
    }

    @Test
    void every_line_of_the_example_is_accepted_once_it_is_uncommented(@TempDir Path folder) throws Exception {
        String all = Files.readString(EXAMPLE).replaceAll("(?m)^#(?=\\S)", "");
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), all);

        Config config = Features.resolve(Optional.of(file), Map.of(), Map.of());

        assertThat(config.get(Keys.NAME)).isEqualTo("a");
        assertThat(config.get(Keys.RAFT_MEMBERS)).hasSize(3);
    }
}
