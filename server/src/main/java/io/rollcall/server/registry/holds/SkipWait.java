package io.rollcall.server.registry.holds;

import java.time.Duration;

/**
 * The progress of one held instance towards its skip. A starting node takes it from its peers.
 *
 * @param elapsed keeps growing after the wait is over
 */
public record SkipWait(Duration elapsed, boolean isOver) {}
