package io.rollcall.server.platform.config;

import io.rollcall.server.platform.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads the configuration file: YAML, or lines of the form {@code key=value}. */
final class ConfigFile {
    private static final int MAX_BYTES = 4 << 20;

    private ConfigFile() {}

    /** Scripts and env files written on Windows leave a carriage return at the end of the path. */
    static Path locate(Path given) {
        return Files.exists(given) ? given : Path.of(given.toString().strip());
    }

    /** Returns the values by key name, and adds a warning for each ignored part. */
    static Map<String, RawValue> read(KeyTable keys, Path path, List<String> warnings) {
        String source = "file " + path;
        try {
            String text = TextFile.read(path, MAX_BYTES).text();
            return PropertiesFile.isOne(text)
                    ? PropertiesFile.read(keys, text, source)
                    : YamlFile.read(keys, text, source, warnings);
        } catch (NoSuchFileException missing) {
            throw new InvalidConfigException(source + " does not exist; --config or ROLLCALL_CONFIG names it");
        } catch (IOException unreadable) {
            throw new InvalidConfigException(source + " cannot be read: " + TextFile.reason(unreadable));
        }
    }
}
