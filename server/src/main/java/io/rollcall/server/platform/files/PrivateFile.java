package io.rollcall.server.platform.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.stream.Stream;

/** Files that only their owner may read. */
public final class PrivateFile {
    private PrivateFile() {}

    /** Creates a file. Fails if it exists. */
    public static void create(Path file, String text) throws IOException {
        create(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a file. Fails if it exists. */
    public static void create(Path file, byte[] content) throws IOException {
        if (Files.getFileAttributeView(file, PosixFileAttributeView.class) == null) {
            Files.createFile(file);
        } else {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Files.write(file, content);
    }

    /** Whether every user of this machine can read a file. Returns false if the system cannot tell. */
    public static boolean isOpenToAll(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    /** Replaces a file in one step. Its owner, group and permissions stay. Creates it if it does not exist. */
    public static void replace(Path file, String text) throws IOException {
        if (Files.notExists(file)) {
            create(file, text);
            return;
        }
        Path real = file.toRealPath();
        Path part = real.resolveSibling(real.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            create(part, text);
            copyAttributes(real, part);
            Files.move(part, real, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException notAllowed) {
            // This user may not create files beside it or give them to its owner, or it is mounted into a container.
            Files.write(real, text.getBytes(StandardCharsets.UTF_8));
        } finally {
            if (Files.exists(part)) {
                Files.delete(part);
            }
        }
    }

    /** Deletes a temporary file, or a temporary folder with all that is in it. It may be gone already. */
    public static void delete(Path path) throws IOException {
        if (!Files.notExists(path)) {
            try (Stream<Path> all = Files.walk(path)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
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
