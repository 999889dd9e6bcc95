package io.rollcall.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    @Test
    void other_users_cannot_enter_a_new_directory(@TempDir Path folder) throws IOException, ObstacleException {
        Path data = folder.resolve("data/a");

        DataDirectory.require(data);

        for (Path created : new Path[] {data, data.resolveSibling("")}) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(created)))
                    .startsWith("rwx")
                    .endsWith("---");
        }
    }
}
