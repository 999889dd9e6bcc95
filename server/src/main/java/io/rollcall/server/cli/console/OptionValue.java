package io.rollcall.server.cli.console;

import io.rollcall.server.platform.config.CommandVariable;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The value of an option, and the option or variable that gave it. */
public record OptionValue(String source, String value) {

    /** Returns what was typed, or else the variable that stands for the option. */
    public static Optional<OptionValue> of(@Nullable String typed, CommandVariable variable, Console console) {
        return typed != null
                ? Optional.of(new OptionValue(variable.option(), typed))
                : variable.in(console.environment()).map(value -> new OptionValue(variable.variable(), value));
    }

    /** Reads the duration of the option {@code --name} like that of a setting. */
    public static Duration duration(String name, String typed, String min, String max) {
        return Key.duration(name, min, min, max, "").read(typed, "flag --" + name);
    }
}
