package io.rollcall.raft.disk;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;

/** Tells why this process cannot write to a directory, and what an operator can do about it. */
public final class DataDirectory {
    private static final String REMEDY = "or set data-dir to a directory that this process can write to";

    /** Of exceptions that the JDK throws without a reason. */
    private static final Map<Class<?>, String> REASONS = Map.of(
            AccessDeniedException.class, "Permission denied",
            FileAlreadyExistsException.class, "a file has its name",
            NoSuchFileException.class, "it does not exist");

    private DataDirectory() {}

    /** Creates the directory if it is missing. Users outside the group of the process cannot enter it. */
    public static void require(Path directory) throws ObstacleException {
        Optional<String> obstacle = obstacle(directory);
        if (obstacle.isPresent()) {
            throw new ObstacleException(obstacle.get());
        }
        if (Files.isDirectory(directory)) {
            return;
        }
        try {
            Files.createDirectories(directory, mode(existing(directory)));
        } catch (IOException failed) {
            throw new ObstacleException(refused(directory, existing(directory), failed), failed);
        }
    }

    private static FileAttribute<?>[] mode(Path place) {
        boolean posix = Files.getFileAttributeView(place, PosixFileAttributeView.class) != null;
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---"))
                }
                : new FileAttribute<?>[0];
    }

    /**
     * Why this process cannot write to the directory, or create it; empty if nothing is known to prevent it. Does not
     * create it, so a file system that accepts no directories, such as /proc, is only found out by {@link #require}.
     */
    public static Optional<String> obstacle(Path directory) {
        Path place = existing(directory);
        if (!Files.isDirectory(place)) {
            return Optional.of("the data directory " + directory + " cannot be created: " + place
                    + " is a file. Move that file away, " + REMEDY);
        }
        if (Files.isWritable(place)) {
            return Optional.empty();
        }
        try {
            // isWritable gives no reason.
            Files.delete(Files.createTempFile(place, "raft-", ".part"));
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(refused(directory, place, failed));
        }
    }

    /** Explains a failure to open or write a file; empty if the failure does not name a file. */
    static Optional<String> explain(Throwable failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof FileSystemException file && file.getFile() != null) {
                return Optional.of(user() + " cannot use the file " + file.getFile() + ": " + reason(file));
            }
            if (cause instanceof FileNotFoundException) {
                // The message contains the path and the reason.
                return Optional.of(user() + " cannot use the file " + cause.getMessage());
            }
        }
        return Optional.empty();
    }

    private static String refused(Path directory, Path place, IOException failed) {
        String what = user() + " cannot write to the data directory " + directory + ": " + reason(failed);
        return failed instanceof AccessDeniedException
                ? what + ownerOf(place) + ". Let this user write there, " + REMEDY
                : what + (place.endsWith(directory) ? "" : ", at " + place) + ". Fix that, " + REMEDY;
    }

    private static Path existing(Path directory) {
        Path place = directory.toAbsolutePath().normalize();
        while (!Files.exists(place) && place.getParent() != null) {
            place = place.getParent();
        }
        return place;
    }

    private static String reason(IOException failed) {
        if (failed instanceof FileSystemException file) {
            String reason = file.getReason() == null ? REASONS.get(file.getClass()) : file.getReason();
            if (reason != null) {
                return reason;
            }
        }
        return failed.getClass().getSimpleName() + ", " + failed.getMessage();
    }

    private static String ownerOf(Path place) {
        try {
            return " (" + place + " belongs to " + Files.getOwner(place).getName() + ")";
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }

    /** Name and uid of this user. The uid helps in containers, where users often have no name. */
    private static String user() {
        String user = "user " + System.getProperty("user.name", "?");
        try {
            return user + " (uid " + Files.getAttribute(Path.of("/proc/self"), "unix:uid") + ")";
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException noLinux) {
            return user;
        }
    }
}
