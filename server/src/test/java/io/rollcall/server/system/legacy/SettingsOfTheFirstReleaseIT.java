package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a node on the data of the first release, with settings that this old release misread. */
@Tag("system")
class SettingsOfTheFirstReleaseIT {
    private static final String ENTRY = "/eureka/apps/DB/kept";

    @TempDir
    Path folder = Path.of(".");

    @Test
    void a_node_keeps_its_name_its_group_and_its_data() throws IOException {
        RollcallJar.FIRST.unpackData(folder);
        Path data = folder.resolve("misread");
        Path file = Files.writeString(
                folder.resolve("rollcall.yaml"), "name: 0123\nraft.cluster: 007\ndata-dir: " + data + "\n");

        try (RollcallProcess node = new RollcallProcess("config=" + file).started()) {
            node.awaitStatus(200, ENTRY);

            assertThat(node.output())
                    .contains("write this line into the file: name: \"83\"")
                    .contains("write this line into the file: raft.cluster: \"7\"");
        }
        try (Stream<Path> names = Files.list(data)) {
            assertThat(names).containsExactly(data.resolve("83"));
        }

        Files.writeString(file, "name: \"83\"\nraft.cluster: \"7\"\ndata-dir: " + data + "\n");
        try (RollcallProcess node = new RollcallProcess("config=" + file).started()) {
            node.awaitStatus(200, ENTRY);

            assertThat(node.output()).doesNotContain("first release");
        }
    }
}
