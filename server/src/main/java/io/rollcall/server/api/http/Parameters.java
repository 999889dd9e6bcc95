package io.rollcall.server.api.http;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.settings.Durations;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.Mode;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Parses query parameters and headers. Pure functions. */
public final class Parameters {
    /** Query parameter for the mode of an instance, with the same name as in Nacos. */
    public static final String EPHEMERAL = "ephemeral";

    /** The longest time that one request of a drain waits for watchers. */
    public static final Duration LONGEST_DRAIN = Duration.ofSeconds(60);

    private static final Duration DEFAULT_DRAIN = Duration.ofSeconds(10);
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);

    private Parameters() {}

    /** Parses a lastDirtyTimestamp in milliseconds. */
    public static OptionalLong dirty(@Nullable String text) {
        return timestamp("lastDirtyTimestamp", text);
    }

    static OptionalLong timestamp(String name, @Nullable String text) {
        if (text == null) {
            return OptionalLong.empty();
        }
        try {
            long millis = Long.parseLong(text);
            if (millis >= 0) {
                return OptionalLong.of(millis);
            }
        } catch (NumberFormatException notOne) {
            // refused below
        }
        throw ProblemException.badRequest(name + " must be a whole number of milliseconds, 0 or more");
    }

    /** Parses the parameter {@link #EPHEMERAL}. */
    public static @Nullable Mode mode(@Nullable String ephemeral) {
        return flag(EPHEMERAL, ephemeral)
                .map(is -> is ? Mode.EPHEMERAL : Mode.PERSISTENT)
                .orElse(null);
    }

    public static Optional<Boolean> flag(String parameter, @Nullable String value) {
        if (value != null && !value.equals("true") && !value.equals("false")) {
            throw ProblemException.badRequest(parameter + " must be true or false");
        }
        return Optional.ofNullable(value).map(Boolean::valueOf);
    }

    /** Parses a wait time such as {@code 10s}, from 1 s to the longest. */
    public static Duration wait(@Nullable String text, Duration usual, Duration longest) {
        if (text == null) {
            return usual;
        }
        try {
            return Durations.parse(text, SHORTEST_WAIT, longest);
        } catch (IllegalArgumentException wrong) {
            throw ProblemException.badRequest("wait is a time such as 10s, from 1s to " + longest.toSeconds() + "s");
        }
    }

    public static Duration drainWait(@Nullable String text) {
        return wait(text, DEFAULT_DRAIN, LONGEST_DRAIN);
    }

    public static InstanceStatus status(String parameter, @Nullable String name) {
        return InstanceStatus.exact(String.valueOf(name))
                .orElseThrow(() -> ProblemException.badRequest(
                        parameter + " must be one of UP, DOWN, STARTING, OUT_OF_SERVICE, UNKNOWN"));
    }
}
