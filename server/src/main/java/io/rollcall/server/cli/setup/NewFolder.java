package io.rollcall.server.cli.setup;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.platform.files.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** A folder that appears with all its files or not at all: they are written to a temporary folder beside it. */
public final class NewFolder implements AutoCloseable {
    private final Path target;
    private final Path work;

    private NewFolder(Path target, Path work) {
        this.target = target;
        this.work = work;
    }

    /**
     * Prepares a new folder.
     *
     * @throws CommandFailedException if the target exists or cannot be created
     */
    public static NewFolder at(Path target) {
        requireFree(target);
        Path absolute = target.toAbsolutePath().normalize();
        Path parent = absolute.resolveSibling("");
        try {
            // On POSIX, only the owner can enter a temporary folder.
            return new NewFolder(absolute, Files.createTempDirectory(parent, "." + absolute.getFileName() + "-"));
        } catch (IOException refused) {
            throw new CommandFailedException(
                    "cannot create a directory in " + parent + ": does it exist, and may you write there?");
        }
    }

    static void requireFree(Path target) {
        if (Files.exists(target.toAbsolutePath().normalize(), LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailedException(target + " exists already, and nothing is overwritten");
        }
    }

    /** The temporary folder. Whoever else writes to it deletes these files before {@link #publish}. */
    Path work() {
        return work;
    }

    /** Writes a file that only its owner can read. */
    void write(String file, String text) throws IOException {
        PrivateFile.create(in(file), text);
    }

    void write(String file, byte[] bytes) throws IOException {
        PrivateFile.create(in(file), bytes);
    }

    /** Writes a file that clients need, whoever runs them. */
    void writePublic(String file, byte[] bytes) throws IOException {
        Files.write(in(file), bytes);
    }

    private Path in(String file) throws IOException {
        Path path = work.resolve(file);
        Path folder = path.resolveSibling("");
        if (!Files.exists(folder)) {
            if (Files.getFileAttributeView(work, PosixFileAttributeView.class) == null) {
                Files.createDirectory(folder);
            } else {
                Files.createDirectory(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
        }
        return path;
    }

    void publish() throws IOException {
        Files.move(work, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Publishes only one of the folders that were written. It gets this name, beside the target. */
    void publish(String folder, String name) throws IOException {
        Files.move(work.resolve(folder), target.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes the files if they were not published. */
    @Override
    public void close() {
        try {
            PrivateFile.delete(work);
        } catch (IOException left) {
            throw new UncheckedIOException("cannot delete " + work + ": delete it by hand", left);
        }
    }
}
