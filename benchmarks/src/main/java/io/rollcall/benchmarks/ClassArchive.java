package io.rollcall.benchmarks;

import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An archive of the classes that a node loads. The start script has one from the second start of a node on. */
public record ClassArchive(Path folder) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final List<String> NO_WARNINGS = List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off");

    private Path file() {
        return folder.resolve("classes.jsa");
    }

    /** Runs a node with a persistent entry, whose JVM writes the archive when it ends. */
    public static ClassArchive of(Path jar, List<String> flags) throws IOException {
        ClassArchive archive = new ClassArchive(Files.createTempDirectory("rollcall-benchmark-"));
        List<String> writing = new ArrayList<>(flags);
        writing.addAll(NO_WARNINGS);
        writing.add("-XX:ArchiveClassesAtExit=" + archive.file());
        String data = archive.folder.resolve("data").toString();
        try (Server node = Server.rollcall(jar, writing, "--data-dir", data)) {
            LoadRequest entry = LoadRequest.registerPersistent(Fleet.of(1).instance(0));
            Pace.await(
                    "a persistent entry",
                    TIMEOUT,
                    POLL_INTERVAL,
                    () -> HttpConnection.exchange(node.port(), entry.bytes()).status() == entry.expected());
        }
        if (!Files.exists(archive.file())) {
            throw new IOException("the node wrote no class archive");
        }
        return archive;
    }

    /** Adds the JVM flags that use the archive. */
    public List<String> with(List<String> flags) {
        List<String> all = new ArrayList<>(flags);
        all.addAll(NO_WARNINGS);
        all.add("-XX:SharedArchiveFile=" + file());
        return List.copyOf(all);
    }

    @Override
    public void close() throws IOException {
        Disk.remove(folder);
    }
}
