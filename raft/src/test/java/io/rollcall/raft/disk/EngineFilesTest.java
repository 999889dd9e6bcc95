package io.rollcall.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.ForcedFiles;
import io.rollcall.raft.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineFilesTest {
    private final Path group;

    EngineFilesTest(@TempDir Path group) {
        this.group = group;
    }

    private Path write(String name, String content) throws IOException {
        Path file = group.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private Path snapshot(String name, String content) throws IOException {
        Path file = write(name, content);
        MD5FileUtil.saveMD5File(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
        return file;
    }

    private List<String> snapshotFiles() throws IOException {
        return Stores.files(group, "snapshot.*").stream()
                .map(file -> group.relativize(file).toString())
                .toList();
    }

    @Test
    void a_start_finishes_a_snapshot_that_was_about_to_replace_the_old_one() throws IOException {
        snapshot("sm.tmp20260101/snapshot.1_3", "old");
        snapshot("tmp/snapshot-9/snapshot.1_9", "new");

        EngineFiles.prepare(group);

        assertThat(snapshotFiles()).containsExactly("sm/snapshot.1_9", "sm/snapshot.1_9.md5");
        assertThat(group.resolve("sm/snapshot.1_9")).hasContent("new");
    }

    @Test
    void a_start_deletes_unfinished_snapshots_and_forces_the_log() throws Throwable {
        snapshot("sm/snapshot.1_3", "old");
        write("tmp/snapshot-n1-4/snapshot.1_8", "half");
        // A power failure has kept the digest, and lost the file's content.
        Files.writeString(snapshot("tmp/snapshot-9/snapshot.1_9", "new"), "");
        write("current/log_inprogress_4", "entries");

        assertThat(ForcedFiles.by(group, () -> EngineFiles.prepare(group)))
                .containsExactly("current", "current/log_inprogress_4");
        assertThat(snapshotFiles()).containsExactly("sm/snapshot.1_3", "sm/snapshot.1_3.md5");
    }
}
