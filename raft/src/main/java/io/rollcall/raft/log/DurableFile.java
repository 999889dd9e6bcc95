package io.rollcall.raft.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** Replaces files atomically: after a crash, either the old or the new content is on the disk. */
public final class DurableFile {
    private DurableFile() {}

    public static void write(Path file, String text) throws IOException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.writeString(part, text, StandardCharsets.UTF_8);
        force(part, StandardOpenOption.WRITE);
        move(part, file);
    }

    /** Moves a file that was forced to the disk to its final name. */
    public static void move(Path part, Path file) throws IOException {
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        force(file.resolveSibling("."));
    }

    /** Forces the content of a file, or the names in a directory, to the disk. */
    public static void force(Path path) throws IOException {
        force(path, StandardOpenOption.READ);
    }

    /** Forces a directory and everything below it. */
    public static void forceAll(Path directory) throws IOException {
        try (Stream<Path> below = Files.walk(directory)) {
            for (Path path : below.toList()) {
                force(path);
            }
        }
    }

    private static void force(Path path, StandardOpenOption how) throws IOException {
        try (FileChannel channel = FileChannel.open(path, how)) {
            channel.force(true);
        }
    }
}
