package io.rollcall.client.internal.settings;

import io.rollcall.client.settings.Durations;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The check that decides whether the client's instance is UP or DOWN, and the time between two checks. */
public record HealthSettings(BooleanSupplier check, Duration interval) {
    public HealthSettings {
        Objects.requireNonNull(check, "health check");
        Durations.requirePositive("the interval of the health check", interval);
    }
}
