package io.rollcall.server.registry.restart;

import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.server.platform.config.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the last list of a node in another process. */
public final class SavedLists {
    private SavedLists() {}

    /** Returns what a start would restore now; nothing while the file is missing or being written. */
    public static List<SavedInstance> read(Path dataDirectory, String name, int port) {
        Config config = Config.of(Map.of("data-dir", dataDirectory.toString(), "name", name));
        List<SavedInstance> all = new ArrayList<>();
        try {
            new ListFile(config, InstantSource.system())
                    .read(new ListFile.Address(port, false), (instance, downtime) -> all.add(instance));
            return all;
        } catch (IOException notYet) {
            return List.of();
        }
    }
}
