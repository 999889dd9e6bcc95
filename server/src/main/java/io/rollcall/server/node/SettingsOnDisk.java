package io.rollcall.server.node;

import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.IneffectiveSetting.Cause;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.logging.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the settings of a running node with its disk. It reads the disk only during a request. Thread-safe.
 */
final class SettingsOnDisk {
    /** A larger file is parsed each time. */
    private static final int MAX_BYTES = 64 << 10;

    private final Config config;
    private final String node;

    /** Null without a file, and for a pipe, which can be read only once. */
    private final @Nullable Path file;

    /** A disk that hangs blocks only one thread. The others get the last result. */
    private final Lock reading = new ReentrantLock();

    private volatile List<IneffectiveSetting> last = List.of();

    /** Saves each scrape the parsing of an unchanged file. Guarded by {@link #reading}. */
    private @Nullable Parsed parsed;

    private record Parsed(String text, List<IneffectiveSetting> changes) {}

    SettingsOnDisk(Config config) {
        this.config = config;
        node = config.get(Keys.NAME);
        file = config.file().filter(Files::isRegularFile).orElse(null);
    }

    List<IneffectiveSetting> findings() {
        if (file != null && reading.tryLock()) {
            try {
                last = Stream.concat(latestChanges(file).stream(), otherData().stream())
                        .toList();
            } finally {
                reading.unlock();
            }
        }
        return last;
    }

    private List<IneffectiveSetting> latestChanges(Path named) {
        try {
            String text = TextFile.read(named, MAX_BYTES).text();
            if (parsed == null || !parsed.text.equals(text)) {
                parsed = new Parsed(text, changes(named));
            }
            return parsed.changes;
        } catch (IOException unreadable) {
            return changes(named);
        }
    }

    private List<IneffectiveSetting> changes(Path named) {
        try {
            return config.changedInFile().stream()
                    .map(key -> change(key, named))
                    .toList();
        } catch (InvalidConfigException wrong) {
            // The message can quote a secret.
            return List.of(new IneffectiveSetting(
                    Cause.CHANGED_FILE,
                    "",
                    "The file " + named + " of node " + node
                            + " is now missing or invalid, so the node's next start would fail.",
                    "",
                    "This command names the error: rollcall config --config " + Words.argument(named.toString())));
        }
    }

    private IneffectiveSetting change(Key<?> key, Path named) {
        String what = "The setting '" + key.name() + "' has changed in " + named + " since node " + node + " started";
        return config.isOverridden(key)
                ? new IneffectiveSetting(
                        Cause.CHANGED_FILE,
                        key,
                        what + ", but the " + config.setting(key).source() + " overrides the file.",
                        "Change or remove that " + config.setting(key).source() + ", and restart the node.")
                : new IneffectiveSetting(
                        Cause.CHANGED_FILE,
                        key,
                        what + ", and the node still uses the old value.",
                        "Restart the nodes one at a time. See docs/configuration.md#change-a-setting.");
    }

    /**
     * A relative {@code data-dir} follows the working directory, so a start from another directory finds no data.
     *
     * @throws InvalidConfigException if the node would begin an empty directory, although its data lies beside its file
     */
    void requireOwnData() {
        otherData().filter(found -> !hasData(config.get(Keys.DATA_DIR))).ifPresent(found -> {
            throw new InvalidConfigException(found.what() + " " + found.remedy());
        });
    }

    Optional<IneffectiveSetting> otherData() {
        if (file == null) {
            return Optional.empty();
        }
        Path used = config.get(Keys.DATA_DIR).toAbsolutePath().normalize();
        Path beside =
                file.toAbsolutePath().resolveSibling(config.get(Keys.DATA_DIR)).normalize();
        return hasData(beside) && !isSame(used, beside)
                ? Optional.of(new IneffectiveSetting(
                        Cause.DATA_DIR,
                        Keys.DATA_DIR,
                        "The data directory of node " + node + " is " + used + ", although " + beside
                                + " beside its configuration file has data of this node.",
                        "Give 'data-dir' the absolute path of the right directory, and start the node again."))
                : Optional.empty();
    }

    private boolean hasData(Path directory) {
        return Files.exists(directory.resolve(node))
                || Files.exists(directory.resolve(config.nodeFile("list").getFileName()));
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException oneIsMissing) {
            return false;
        }
    }
}
