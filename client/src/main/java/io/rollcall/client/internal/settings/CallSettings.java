package io.rollcall.client.internal.settings;

import io.rollcall.client.Backoff;
import io.rollcall.client.settings.Durations;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How servers are called. All times are more than zero.
 *
 * @param trusted PEM file of the authorities whose certificates are accepted; null for those of Java
 */
public record CallSettings(
        Duration connectTimeout,
        Duration requestTimeout,
        Duration fetchTimeout,
        Duration closeTimeout,
        Backoff quarantine,
        Backoff retry,
        @Nullable Path trusted) {
    public CallSettings {
        Durations.requirePositive("connectTimeout", connectTimeout);
        Durations.requirePositive("requestTimeout", requestTimeout);
        Durations.requirePositive("fetchTimeout", fetchTimeout);
        Durations.requirePositive("closeTimeout", closeTimeout);
    }
}
