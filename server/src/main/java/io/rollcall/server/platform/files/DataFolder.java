package io.rollcall.server.platform.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The directory of the setting {@code data-dir}. */
public final class DataFolder {
    private DataFolder() {}

    /** Creates the file's parent directory if it is missing, with the permissions that the Raft store uses. */
    public static void createFor(Path file) throws IOException {
        Path directory = file.resolveSibling("");
        if (Files.isDirectory(directory)) {
            return;
        }
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
        } else {
            Files.createDirectories(directory);
        }
        SyncedFile.syncFolderOf(directory);
    }

    /** Creates the directory if it is missing, and then calls {@link SyncedFile#replace}. */
    public static void write(Path path, String text) throws IOException {
        createFor(path);
        SyncedFile.replace(path, SyncedFile.Content.of(text));
    }
}
