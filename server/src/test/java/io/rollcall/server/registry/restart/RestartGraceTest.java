package io.rollcall.server.registry.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartGraceTest {

    @TempDir
    Path folder = Path.of(".");

    /** Starts a feature, and returns whether it finds the marker of an earlier run. */
    private boolean isRestart(String feature, String protocol, Map<String, String> settings) {
        Map<String, String> all =
                new HashMap<>(Map.of("data-dir", folder.resolve("data").toString()));
        all.putAll(settings);
        RestartGrace grace = new RestartGrace(Config.of(all), () -> 0).protect(feature, protocol);
        grace.writeMarkers(new UnsavedFiles());
        return grace.hasMarker();
    }

    @Test
    void the_marker_lies_beside_the_directory_of_the_node_and_tells_every_later_start() {
        assertThat(isRestart("dns", "dns", Map.of())).isFalse();
        assertThat(isRestart("dns", "dns", Map.of())).isTrue();
        assertThat(isRestart("dns", "dns", Map.of())).isTrue();

        assertThat(folder.resolve("data").toFile().list()).containsExactly("rollcall+dns");
    }

    @Test
    void another_node_feature_or_protocol_is_a_first_start() {
        isRestart("consul", "http", Map.of());

        assertThat(isRestart("consul", "http", Map.of("name", "other"))).isFalse();
        assertThat(isRestart("dns", "dns", Map.of())).isFalse();
        assertThat(isRestart("consul", "https", Map.of())).isFalse();
        assertThat(isRestart("consul", "https", Map.of())).isTrue();
    }

    @Test
    void a_node_without_a_grace_writes_no_marker() {
        isRestart("dns", "dns", Map.of("proxies.restart-grace", "0s"));

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void a_node_starts_although_it_cannot_write_the_marker() throws IOException {
        Files.writeString(folder.resolve("data"), "a file in place of the directory");

        assertThat(isRestart("dns", "dns", Map.of())).isFalse();
    }

    @Test
    void doctor_notes_an_unsaved_marker_and_still_succeeds() throws IOException {
        Path marker = Files.createDirectory(folder.resolve("steered+consul"));
        try (LocalNode node = new LocalNode("data-dir=" + folder, "consul.enabled=true")) {
            assertThat(node.json("/api/v1/cluster").path("unsavedFiles")).hasSize(1);
            assertThat(node.json("/api/v1/cluster").path("warnings")).isEmpty();
            assertThat(CommandRun.at(node, "doctor").expect(0).out()).contains("Node steered cannot write " + marker);
        }
    }
}
