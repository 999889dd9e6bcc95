package io.rollcall.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.awaitility.core.ThrowingRunnable;

/** Finds out with the JDK's flight recorder which files and directories an action forces to the disk. */
public final class ForcedFiles {
    private ForcedFiles() {}

    /** The forced paths below {@code root} in their order, relative to it and with the names that they had then. */
    public static List<String> by(Path root, ThrowingRunnable action) throws Throwable {
        Path dump = Files.createTempFile("forced", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            action.run();
            recording.stop();
            recording.dump(dump);
            return RecordingFile.readAllEvents(dump).stream()
                    .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                    .map(event ->
                            Path.of(String.valueOf(event.getString("path"))).normalize())
                    .filter(path -> path.startsWith(root))
                    .map(path -> root.relativize(path).toString())
                    .toList();
        } finally {
            Files.delete(dump);
        }
    }
}
