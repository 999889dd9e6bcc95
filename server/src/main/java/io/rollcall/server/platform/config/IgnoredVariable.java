package io.rollcall.server.platform.config;

import org.jspecify.annotations.Nullable;

/**
 * An environment variable that was probably meant as a setting, and sets nothing.
 *
 * @param meant the key that it should have set; null if that is uncertain
 * @param why the error message. It may quote the value
 */
public record IgnoredVariable(String name, @Nullable Key<?> meant, String why) {
    /** Omits the value, which may have a secret. */
    public String warning() {
        return "the environment variable " + name + " is ignored; rollcall config and the log of the start say why";
    }
}
