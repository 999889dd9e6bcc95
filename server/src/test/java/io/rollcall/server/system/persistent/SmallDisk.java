package io.rollcall.server.system.persistent;

import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A disk of a few MiB in memory that a test can fill or make read-only. Requires root on Linux. */
final class SmallDisk implements AutoCloseable {
    private final Path mounted;
    private final Path filler;

    SmallDisk(Path mounted, int mebibytes) throws IOException {
        Needs.root("mount a disk");
        this.mounted = mounted;
        filler = mounted.resolve("filler");
        try {
            Files.createDirectories(mounted);
            run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", mounted.toString());
        } catch (IllegalStateException refused) {
            Needs.that(false, "this system does not let root mount a disk: " + refused.getMessage());
        }
    }

    private static void run(String... command) {
        TestProcess.run(Duration.ofSeconds(30), List.of(command));
    }

    /** Fills the disk until only {@code leftBytes} are free. */
    void fill(long leftBytes) throws IOException {
        byte[] block = new byte[65_536];
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (mounted.toFile().getUsableSpace() > leftBytes) {
                out.write(
                        block, 0, (int) Math.min(block.length, mounted.toFile().getUsableSpace() - leftBytes));
            }
        } catch (IOException full) {
            if (leftBytes > 0) {
                throw full;
            }
        }
    }

    /** Deletes the filler, so that there is free space again. */
    void clear() throws IOException {
        Files.deleteIfExists(filler);
    }

    /** Makes the disk read-only or writable. This fails while a process has a file open for writing. */
    void remount(String how) {
        run("mount", "-o", "remount," + how, mounted.toString());
    }

    @Override
    public void close() {
        run("umount", "-l", mounted.toString());
    }
}
