package io.rollcall.client.internal.settings;

import io.rollcall.client.settings.Durations;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How the registry is read.
 *
 * @param enabled whether the registry is read at all
 * @param interval time between two polls
 * @param snapshot file for a start without servers; null for none
 */
public record LookUpSettings(
        boolean enabled,
        Duration interval,
        boolean onlyUp,
        boolean watch,
        Distrust distrust,
        @Nullable Path snapshot,
        long maxBodyBytes,
        LookUpScope scope) {
    public LookUpSettings {
        Durations.requirePositive("refreshInterval", interval);
        if (maxBodyBytes < 1_024) {
            throw new IllegalArgumentException("maxBodyBytes " + maxBodyBytes + " is less than 1024");
        }
    }
}
