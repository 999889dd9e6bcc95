package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.Features;
import io.rollcall.server.platform.discovery.PeerSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relative paths in a configuration file that lies outside the working directory. */
class NamedPathsTest {
    @TempDir
    Path folder = Path.of(".");

    private Config config(String yaml, Map<String, String> flags) throws IOException {
        return Features.resolve(Optional.of(Files.writeString(folder.resolve("rollcall.yaml"), yaml)), Map.of(), flags);
    }

    @Test
    void a_file_that_the_working_directory_lacks_is_found_beside_the_configuration() throws IOException {
        Path secret = Files.createFile(folder.resolve("secret"));
        Path peers = Files.createFile(folder.resolve("peers"));

        Config config = config("cluster-secret-file: secret\npeers: [file:peers, file:later]\n", Map.of());

        assertThat(config.get(Keys.CLUSTER_SECRET_FILE)).contains(secret);
        assertThat(config.get(Keys.PEERS))
                .containsExactly(new PeerSource.Listed(peers), new PeerSource.Listed(Path.of("later")));
    }

    @Test
    void the_log_names_the_file_that_is_used() throws IOException {
        Path access = Files.createFile(folder.resolve("access"));
        List<String> notes = new ArrayList<>();

        RawValue _ = NamedPaths.besideConfig(
                Keys.ACCESS_FILE, RawValue.of("access", "file x"), folder.resolve("x"), notes::add);

        assertThat(notes)
                .containsExactly("access.file: the working directory has no file 'access', so the node uses " + access
                        + ", beside its configuration");
    }

    @Test
    void the_working_directory_comes_first() throws IOException {
        Files.createFile(folder.resolve("pom.xml"));

        assertThat(config("access.file: pom.xml", Map.of()).get(Keys.ACCESS_FILE))
                .contains(Path.of("pom.xml"));
    }

    @Test
    void the_data_directory_and_files_of_flags_are_not_looked_for() throws IOException {
        Files.createDirectories(folder.resolve("data/rollcall"));
        Files.createFile(folder.resolve("access"));

        Config config = config("data-dir: data", Map.of("access.file", "access"));

        assertThat(config.get(Keys.DATA_DIR)).isEqualTo(Path.of("data"));
        assertThat(config.get(Keys.ACCESS_FILE)).contains(Path.of("access"));
    }
}
