package io.rollcall.server.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class SyncedFileTest {
    private final Path folder;
    private final Path file;
    private final Path part;

    SyncedFileTest(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        file = folder.resolve("access");
        part = folder.resolve("access.part");
    }

    /** Updates the file, and returns the paths that the JVM has synced meanwhile. */
    private List<Path> syncsOfUpdate(String text) throws IOException {
        Path events = folder.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            SyncedFile.update(file, text);
            recording.stop();
            recording.dump(events);
        }
        assertThat(file).hasContent(text);
        return RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.hasField("path"))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(String.valueOf(event.getString("path"))))
                .filter(path -> path.startsWith(folder))
                .toList();
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void an_update_syncs_the_new_content_and_then_the_folder() throws IOException {
        assertThat(syncsOfUpdate("created")).containsExactly(part, folder);
        assertThat(syncsOfUpdate("changed")).containsExactly(part, folder);
        assertThat(permissions(file)).isEqualTo("rw-------");
    }

    @Test
    void an_update_overwrites_and_syncs_a_file_that_it_cannot_replace() throws IOException {
        Files.writeString(file, "a longer text");
        Files.createDirectories(part.resolve("obstacle"));

        assertThat(syncsOfUpdate("new")).containsExactly(file);
    }

    @Test
    void an_update_keeps_a_link_and_the_permissions_of_its_target() throws IOException {
        Path target = folder.resolve("target");
        Files.createSymbolicLink(file, target);
        assertThatThrownBy(() -> SyncedFile.update(file, "new")).hasMessageContaining("does not exist");
        Files.setPosixFilePermissions(Files.createFile(target), PosixFilePermissions.fromString("r--r-----"));

        SyncedFile.update(file, "new");

        assertThat(file).isSymbolicLink();
        assertThat(target).hasContent("new");
        assertThat(permissions(target)).isEqualTo("r--r-----");
    }

    @Test
    void a_replacement_is_private_and_follows_no_link() throws IOException {
        Path target = Files.writeString(folder.resolve("target"), "old");
        Files.createSymbolicLink(file, target);
        Files.createSymbolicLink(part, target);

        SyncedFile.replace(file, SyncedFile.Content.of("new"));

        assertThat(target).hasContent("old");
        assertThat(file).hasContent("new");
        assertThat(permissions(file)).isEqualTo("rw-------");
    }

    @Test
    void a_failed_write_leaves_only_the_old_file() throws IOException {
        Files.writeString(file, "old");

        assertThatThrownBy(() -> SyncedFile.replace(file, channel -> {
                    SyncedFile.Content.of("half").writeTo(channel);
                    throw new IOException("the disk is full");
                }))
                .hasMessage("the disk is full");

        assertThat(file).hasContent("old");
        assertThat(part).doesNotExist();
    }

    /** Linux opens the folders of {@code /proc}, and refuses to sync them. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void a_failed_sync_of_the_folder_is_reported() {
        assertThatThrownBy(() -> SyncedFile.syncFolderOf(Path.of("/proc/self/status")))
                .hasMessageContaining("cannot sync the directory /proc/self");
    }

    @Test
    void a_file_is_written_where_a_folder_cannot_be_synced() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"))) {
            Path inside = Files.createDirectory(zip.getPath("/data")).resolve("access");

            SyncedFile.replace(inside, SyncedFile.Content.of("new"));

            assertThat(inside).hasContent("new");
        }
    }
}
