package io.rollcall.server.registry.restart;

import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.server.platform.config.Config;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Gives tests access to the last list of a node in another process. */
public final class SavedLists {
    private SavedLists() {}

    /**
     * Rewrites the header of a recorded list with the present time and the given port, because a node would otherwise
     * ignore the list. The entries are unchanged.
     */
    public static void adopt(Path file, int port) throws IOException {
        ListFormat.Header old;
        try (InputStream in = Files.newInputStream(file)) {
            old = ListFormat.Header.read(in);
        }
        ListFormat.Header now = new ListFormat.Header(
                new ListFile.Address(port, false), System.currentTimeMillis(), old.length(), old.checksum());
        Files.write(file, now.bytes().array(), StandardOpenOption.WRITE);
    }

    /** Rewrites a list without records and checkpoint, as the releases up to 6 write it. */
    static void dropRecords(Path dataDirectory, String name, int port, InstantSource wall) throws IOException {
        ListFile file = new ListFile(Config.of(Map.of("data-dir", dataDirectory.toString(), "name", name)), wall);
        ListFile.Address address = new ListFile.Address(port, false);
        List<SavedInstance> listed = new ArrayList<>();
        file.read(address, (instance, downtime) -> listed.add(instance));
        file.replace(address, out -> {
            for (SavedInstance instance : listed) {
                out.write(instance);
            }
        });
    }

    /** Returns what a start would restore now; nothing while the file is missing or being written. */
    public static List<SavedInstance> read(Path dataDirectory, String name, int port) {
        Config config = Config.of(Map.of("data-dir", dataDirectory.toString(), "name", name));
        List<SavedInstance> all = new ArrayList<>();
        try {
            new ListFile(config, InstantSource.system())
                    .read(new ListFile.Address(port, false), (instance, downtime) -> all.add(instance));
            return Collections.unmodifiableList(all);
        } catch (IOException notYet) {
            return List.of();
        }
    }
}
