package io.rollcall.server.platform.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directory of the setting {@code data-dir}. */
public final class DataFolder {
    private static final Logger log = LoggerFactory.getLogger(DataFolder.class);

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
    }

    /** Replaces a file in one step, and returns when the disk has it. Only the owner may read the file. */
    public static void write(Path path, String text) throws IOException {
        Path part = path.resolveSibling(path.getFileName() + ".part");
        createFor(path);
        Files.deleteIfExists(part);
        PrivateFile.create(part, text);
        try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel folder = FileChannel.open(path.toAbsolutePath().resolveSibling(""))) {
            folder.force(true);
        } catch (IOException unsupported) {
            log.debug("this system cannot sync the directory of {}", path, unsupported);
        }
    }
}
