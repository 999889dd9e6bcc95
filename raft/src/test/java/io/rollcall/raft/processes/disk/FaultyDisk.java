package io.rollcall.raft.processes.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The disk below the data directory of a member process. The process notes beside that directory which part of each file
 * it has not forced, so the notes outlive a kill as the cache of the operating system does. {@link #losePower} then takes
 * these parts away.
 *
 * <p>Renames and deletions count as durable at once, which is the worst case for the content of files. Overwritten bytes
 * become zeros.
 */
public final class FaultyDisk {
    static final String DIRECTORY = "faulty.disk";

    private static volatile CompletableFuture<?> working = CompletableFuture.completedFuture(null);

    private FaultyDisk() {}

    /** Flags that give a JVM this disk. */
    public static List<String> flags(Path data) {
        return List.of(
                "-Djava.nio.file.spi.DefaultFileSystemProvider=" + FaultyFiles.class.getName(),
                "-D" + DIRECTORY + "=" + data);
    }

    /** Blocks each thread of this process that forces a file, until the process ends. */
    public static void hang() {
        working = new CompletableFuture<>();
    }

    static void awaitWorking() {
        working.join();
    }

    /** The note has the number of the inode as its name, so it follows a file that is renamed. */
    static Path note(Path data, Path file) throws IOException {
        return data.resolveSibling(data.getFileName() + ".unforced-" + Files.getAttribute(file, "unix:ino"));
    }

    /** Notes a write before it happens. */
    static void writing(Path note, long position, long size) throws IOException {
        Unforced before = Files.exists(note) ? Unforced.read(note) : null;
        Unforced now = before == null
                ? new Unforced(position, size)
                : new Unforced(Math.min(position, before.from), Math.min(size, before.forcedSize));
        if (!now.equals(before)) {
            Path part = Files.writeString(
                    note.resolveSibling(note.getFileName() + ".part"), now.from + " " + now.forcedSize);
            Files.move(part, note, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private record Unforced(long from, long forcedSize) {
        static Unforced read(Path note) throws IOException {
            String[] numbers = Files.readString(note).split(" ", -1);
            return new Unforced(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
        }
    }

    /** Takes away what the ended process has not forced, and returns the number of files that it changes. */
    public static int losePower(Path data) throws IOException {
        int changed = 0;
        try (Stream<Path> below = Files.exists(data) ? Files.walk(data) : Stream.empty()) {
            for (Path file : below.filter(Files::isRegularFile).toList()) {
                Path note = note(data, file);
                if (Files.exists(note)) {
                    lose(file, Unforced.read(note));
                    Files.delete(note);
                    changed++;
                }
            }
        }
        return changed;
    }

    private static void lose(Path file, Unforced part) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long size = Math.min(channel.size(), part.forcedSize);
            channel.truncate(Math.min(part.from, size));
            if (channel.size() < size) {
                channel.write(ByteBuffer.allocate(1), size - 1);
            }
        }
    }
}
