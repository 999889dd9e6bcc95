package io.rollcall.server.registry.holds;

import java.time.Duration;

/**
 * Whether a node may skip held instances now.
 *
 * @param waited how much of each new wait counts as over. A starting node takes it from its peers
 */
public record Skipping(boolean isOn, Duration waited) {
    public static final Skipping NEVER = new Skipping(false, Duration.ZERO);
}
