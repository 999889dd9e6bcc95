package io.rollcall.server.registry.verdict;

import io.rollcall.server.platform.StoredName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * An application without a living instance, as one node sends it to another.
 *
 * @param aliases in upper case
 * @param length the time since it lost its last living instance
 * @param crashedFor how much longer it counts as crashed
 * @param askedFor how much longer it counts as asked for
 * @param keptFor how much longer a caller can make it unavailable
 */
public record Absence(
        StoredName application,
        List<String> aliases,
        Instant since,
        Duration length,
        Duration crashedFor,
        Duration askedFor,
        Duration keptFor) {}
