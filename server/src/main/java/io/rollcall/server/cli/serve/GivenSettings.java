package io.rollcall.server.cli.serve;

import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Release;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The settings of a node that the command line gives: flags by name of the key, and the file of {@code --config}. */
public record GivenSettings(Map<String, String> flags, @Nullable Path file, Map<String, String> environment) {
    private static final String FILE = "--config";

    /** Describes a command that has every setting as an option. Its help lists only the settings {@code shown}. */
    public static CommandSpec command(String name, String description, Set<Key<?>> shown) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.version("rollcall " + Release.VERSION + ", Java " + Runtime.version());
        spec.usageMessage()
                .description(description)
                .customSynopsis("rollcall " + name + " [OPTION]...")
                .sortOptions(false)
                .optionListHeading("%n")
                .footer("", "Every setting is an option: rollcall help settings lists them.");
        for (Key<?> key : Features.KEYS.all()) {
            boolean flag = key.fallback().equals("true") || key.fallback().equals("false");
            spec.addOption(OptionSpec.builder("--" + key.name())
                    .paramLabel("VALUE")
                    .type(String.class)
                    .arity(flag ? "0..1" : "1")
                    .fallbackValue(flag ? "true" : "")
                    .hidden(!shown.contains(key))
                    .description(
                            (key.meaning() + " Default: " + (key.fallback().isEmpty() ? "none" : key.fallback()) + ".")
                                    .replace("`", "")
                                    .replace("%", "%%"))
                    .build());
        }
        return spec.addOption(OptionSpec.builder(FILE)
                        .paramLabel("FILE")
                        .type(Path.class)
                        .description("A file with settings, in YAML or as properties.")
                        .build())
                .mixinStandardHelpOptions(true);
    }

    /** Reads the options of a command, and those that stand before its name. */
    public static GivenSettings of(ParseResult parsed, Map<String, String> environment) {
        CommandSpec parent = parsed.commandSpec().parent();
        GivenSettings before = parent == null
                ? new GivenSettings(Map.of(), null, environment)
                : of(parent.commandLine().getParseResult(), environment);
        Map<String, String> flags = new LinkedHashMap<>(before.flags);
        for (Key<?> key : Features.KEYS.all()) {
            if (parsed.hasMatchedOption("--" + key.name())) {
                flags.put(key.name(), parsed.matchedOptionValue("--" + key.name(), ""));
            }
        }
        return new GivenSettings(flags, parsed.matchedOptionValue(FILE, before.file), environment);
    }

    public GivenSettings with(Key<?> key, String value) {
        Map<String, String> changed = new LinkedHashMap<>(flags);
        changed.put(key.name(), value);
        return new GivenSettings(changed, file, environment);
    }

    /** Reads the file and the environment too, and applies the precedence. */
    public Config config() {
        Optional<Path> read = Optional.ofNullable(file).or(() -> Optional.ofNullable(environment.get("ROLLCALL_CONFIG"))
                .map(Path::of));
        return Features.resolve(read, environment, flags);
    }
}
