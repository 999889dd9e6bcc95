package io.rollcall.server.cli.serve;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Key;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that has every setting of a node as an option. Settings may also stand before the name of the command. */
public abstract class SettingsCommand implements Subcommand {
    /** Puts the settings before the other options in the help. */
    private static final int FIRST = -2;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--config", paramLabel = "FILE", description = "A file with settings, in YAML or as properties.")
    private @Nullable Path file;

    private final Set<Key<?>> shown;

    /** Takes the settings that the help of this command lists. */
    protected SettingsCommand(Key<?>... shown) {
        this.shown = Set.of(shown);
    }

    /** Adds the settings to the description of this command. They are no fields, because features declare them. */
    public final void addSettings(boolean showsAll) {
        spec.usageMessage()
                .customSynopsis("rollcall " + spec.name() + " [OPTION]...")
                .sortOptions(false)
                .footer("", "Every setting is an option: rollcall help settings lists them.");
        for (Key<?> key : Features.KEYS.all()) {
            boolean flag = isSwitch(key);
            String description =
                    key.meaning() + " Default: " + (key.fallback().isEmpty() ? "none" : key.fallback()) + ".";
            spec.addOption(OptionSpec.builder("--" + key.name())
                    .paramLabel("VALUE")
                    .type(String.class)
                    .arity(flag ? "0..1" : "1")
                    .fallbackValue(flag ? "true" : "")
                    .hidden(!showsAll && !shown.contains(key))
                    .order(FIRST)
                    .description(description.replace("`", "").replace("%", "%%"))
                    .build());
        }
    }

    /** Whether this argument is a flag whose value must follow it. */
    public static boolean needsValue(String argument) {
        return argument.equals("--config")
                || Features.KEYS.all().stream().anyMatch(key -> argument.equals("--" + key.name()) && !isSwitch(key));
    }

    private static boolean isSwitch(Key<?> key) {
        return key.fallback().equals("true") || key.fallback().equals("false");
    }

    protected final GivenSettings settings(Console console) {
        GivenSettings before = spec.parent() != null && spec.parent().userObject() instanceof SettingsCommand parent
                ? parent.settings(console)
                : new GivenSettings(Map.of(), null, console.environment());
        Map<String, String> flags = new LinkedHashMap<>(before.flags());
        for (Key<?> key : Features.KEYS.all()) {
            String value = spec.findOption("--" + key.name()).getValue();
            if (value != null) {
                flags.put(key.name(), value);
            }
        }
        return new GivenSettings(flags, file == null ? before.file() : file, console.environment());
    }
}
