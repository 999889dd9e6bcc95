package io.rollcall.server.cli.serve;

import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of a node that the command line gives: flags by name of the key, and the file of {@code --config}. */
public record GivenSettings(
        Map<String, String> flags, @Nullable Path file, Map<String, String> environment) {
    public GivenSettings with(Key<?> key, String value) {
        Map<String, String> changed = new LinkedHashMap<>(flags);
        changed.put(key.name(), value);
        return new GivenSettings(changed, file, environment);
    }

    /** Returns these settings without the file and the environment. */
    public GivenSettings onlyFlags() {
        return new GivenSettings(flags, null, Map.of());
    }

    /** Reads the file and the environment too, and applies the precedence. */
    public Config config() {
        Optional<Path> read = Optional.ofNullable(file)
                .or(() ->
                        Optional.ofNullable(environment.get("ROLLCALL_CONFIG")).map(Path::of));
        return Features.resolve(read, environment, flags);
    }
}
