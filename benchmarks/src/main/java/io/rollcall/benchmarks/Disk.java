package io.rollcall.benchmarks;

import io.rollcall.server.platform.files.PrivateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Describes the file system of the data directory. The time of a forced write is the lower limit for a persistent
 * registration.
 */
public final class Disk {
    private static final int WRITES = 300;
    private static final int RECORD_BYTES = 1_200;

    private Disk() {}

    public static void describe(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "forced", "");
        Histogram nanos = new Histogram(3);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer data = ByteBuffer.allocateDirect(RECORD_BYTES);
            for (int i = 0; i < WRITES; i++) {
                data.clear();
                channel.write(data);
                long started = System.nanoTime();
                channel.force(false);
                nanos.recordValue(System.nanoTime() - started);
            }
        } finally {
            Files.delete(file);
        }
        Figures.say(
                "disk below %s: %s; %d bytes appended and forced, %d times: p50 %.2f ms, p99 %.2f ms",
                directory,
                Files.getFileStore(directory).type(),
                RECORD_BYTES,
                WRITES,
                Figures.millis(nanos, 50),
                Figures.millis(nanos, 99));
    }

    /** Total size of all files below a directory. */
    public static long size(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(directory)) {
            files = walk.filter(Files::isRegularFile).toList();
        }
        long bytes = 0;
        for (Path file : files) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /** Deletes a directory with its content. */
    public static void remove(Path directory) throws IOException {
        PrivateFile.delete(directory);
    }
}
