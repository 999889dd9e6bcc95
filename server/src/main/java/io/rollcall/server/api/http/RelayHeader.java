package io.rollcall.server.api.http;

import io.rollcall.server.platform.http.reply.ProblemException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The header of a reader that passes its list on to pollers, such as a node of another region. It says for how many
 * seconds after a change they may use the old list. It grants nothing: it only lengthens the wait that a drain names.
 */
public final class RelayHeader {
    public static final String NAME = "Rollcall-Relay-Seconds";

    /** Any reader can cause this wait by polling slowly. */
    private static final long MAX_SECONDS = 300;

    private RelayHeader() {}

    public static Map<String, String> of(Duration delay) {
        return Map.of(NAME, Long.toString(delay.plusMillis(999).toSeconds()));
    }

    /** Returns zero without the header. Throws {@link ProblemException} for a value that is not a number. */
    public static Duration parse(@Nullable String value) {
        if (value == null) {
            return Duration.ZERO;
        }
        if (!value.matches("[0-9]{1,9}")) {
            throw ProblemException.badRequest(NAME + " is not a whole number of seconds");
        }
        return Duration.ofSeconds(Math.min(MAX_SECONDS, Long.parseLong(value)));
    }
}
