package io.rollcall.server.platform.files;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a file atomically, and returns when the disk has the change. The steps are: write a temporary file, sync it,
 * rename it, and sync the folder. Only one writer at a time may replace a given file.
 */
public final class SyncedFile {
    private static final Logger log = LoggerFactory.getLogger(SyncedFile.class);

    private SyncedFile() {}

    /** Fills an empty file, and leaves the channel open. After an exception, the old file stays. */
    @FunctionalInterface
    public interface Content {
        void writeTo(FileChannel channel) throws IOException;

        static Content of(String text) {
            return channel -> Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Creates or replaces a file, which only its owner may then read. It also replaces a symbolic link. */
    public static void replace(Path file, Content content) throws IOException {
        Path part = temporary(file);
        Files.deleteIfExists(part);
        try {
            PrivateFile.create(part, new byte[0]);
            overwrite(part, content);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
        syncFolderOf(file);
    }

    /**
     * Like {@link #replace}, but follows a symbolic link, and keeps the owner, group and permissions of an existing file.
     * If the system forbids the replacement, this method overwrites the file in place, which is not atomic.
     */
    public static void update(Path file, String text) throws IOException {
        Content content = Content.of(text);
        if (Files.notExists(file)) {
            if (Files.isSymbolicLink(file)) {
                throw new FileSystemException(file.toString(), null, "the target of this link does not exist");
            }
            replace(file, content);
            return;
        }
        Path real = file.toRealPath();
        try {
            replace(real, channel -> {
                content.writeTo(channel);
                copyAttributes(real, temporary(real));
            });
        } catch (FileSystemException notAllowed) {
            // This user may not write to the folder or change owners, or the file is mounted into a container.
            overwrite(real, content);
        }
    }

    /** Returns the file that holds the new content until the rename. */
    public static Path temporary(Path file) {
        return file.resolveSibling(file.getFileName() + ".part");
    }

    /**
     * Makes the creation, rename or deletion of a file durable. It does nothing if the folder cannot be opened, as on Windows.
     *
     * @throws IOException if the disk does not confirm the change
     */
    public static void syncFolderOf(Path file) throws IOException {
        Path folder = file.toAbsolutePath().resolveSibling("");
        FileChannel channel;
        try {
            channel = FileChannel.open(folder);
        } catch (FileSystemException unsupported) {
            log.debug("this process cannot open the directory {} to sync it", folder, unsupported);
            return;
        }
        try (channel) {
            channel.force(true);
        } catch (IOException failed) {
            throw new IOException("cannot sync the directory " + folder + ": " + failed.getMessage(), failed);
        }
    }

    private static void overwrite(Path file, Content content) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            content.writeTo(channel);
            channel.force(true);
        }
    }

    private static void copyAttributes(Path from, Path to) throws IOException {
        PosixFileAttributeView old = Files.getFileAttributeView(from, PosixFileAttributeView.class);
        PosixFileAttributeView copy = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (old == null || copy == null) {
            return;
        }
        PosixFileAttributes attributes = old.readAttributes();
        if (!copy.readAttributes().owner().equals(attributes.owner())) {
            copy.setOwner(attributes.owner());
        }
        if (!copy.readAttributes().group().equals(attributes.group())) {
            copy.setGroup(attributes.group());
        }
        copy.setPermissions(attributes.permissions());
    }
}
