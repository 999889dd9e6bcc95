package io.rollcall.server.outages;

import io.rollcall.server.platform.StoredName;
import java.time.Duration;
import java.time.Instant;

/**
 * A node's report to its peers that an application has no living instance.
 *
 * @param length the time since the application lost its last living instance
 * @param failedFor how much longer the application counts as unavailable
 * @param keptFor how much longer it counts at least as stopped
 */
public record Absence(StoredName application, Instant since, Duration length, Duration failedFor, Duration keptFor) {}
