package io.rollcall.server.cli.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.files.PrivateFile;
import io.rollcall.server.protocol.v1.backup.BackupReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Saves all persistent entries of a cluster to a file that only its owner can read. */
record SnapshotSave(NodeClient node, Path file, Console console, boolean json) {
    /** @param stale whether to save what the node has if it cannot tell whether that is current */
    int run(boolean force, boolean stale) {
        requireTarget(force);
        byte[] content = node.download("raft/entries" + (stale ? "" : "?consistent=true"));
        BackupReader.Head head;
        try {
            head = BackupReader.read(new ByteArrayInputStream(content), entry -> {});
        } catch (IOException damaged) {
            throw new CommandFailedException("what " + node + " sent is no snapshot: " + damaged.getMessage());
        }
        write(content, force);
        if (json) {
            console.out()
                    .println(new ObjectMapper()
                            .createObjectNode()
                            .put("file", file.toString())
                            .put("entries", head.entries())
                            .put("seq", head.seq())
                            .put("bytes", content.length)
                            .toPrettyString());
        } else {
            console.out()
                    .println("Saved " + SnapshotRestore.entries(head.entries()) + " to " + file + " ("
                            + (content.length + 1023) / 1024 + " KiB).");
        }
        return 0;
    }

    /** Checks the file before a long download. */
    private void requireTarget(boolean force) {
        Path folder = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)) {
            throw new CommandFailedException(file + " is a directory; name a file in it");
        }
        if (folder == null || !Files.isDirectory(folder)) {
            throw new CommandFailedException("there is no directory " + folder + " for " + file.getFileName());
        }
        if (!force && Files.exists(file)) {
            throw new CommandFailedException(file + " exists; --force replaces it");
        }
    }

    /** Writes another file first, so that no incomplete file ever has the final name. */
    private void write(byte[] content, boolean force) {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            try {
                PrivateFile.create(part, content);
                try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
                requireTarget(force);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException failed) {
            throw new CommandFailedException("cannot write " + file + ": " + failed);
        }
    }
}
