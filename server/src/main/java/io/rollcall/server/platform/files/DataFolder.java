package io.rollcall.server.platform.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The directory of the setting {@code data-dir}. */
public final class DataFolder {
    private DataFolder() {}

    /** Creates the directory of a file with the same mode as the Raft store would. */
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
    }
}
