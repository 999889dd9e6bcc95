package io.rollcall.server.platform.config;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The files beside the node's own directory in {@code data-dir}, where earlier releases and the Raft store never look. */
public final class NodeFiles {
    private NodeFiles() {}

    /** A node's name has no plus sign, so no directory of a node has this name. */
    public static Path path(Config config, String kind) {
        return config.get(Keys.DATA_DIR).resolve(config.get(Keys.NAME) + "+" + kind);
    }

    /** Creates the data directory with the same mode as the Raft store would. */
    public static void createDirectoryOf(Path file) throws IOException {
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
