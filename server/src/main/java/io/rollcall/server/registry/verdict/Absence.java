package io.rollcall.server.registry.verdict;

import io.rollcall.server.platform.StoredName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A node's report to its peers that an application has no living instance. The last three durations are remaining
 * times, counted from the moment of the report.
 *
 * @param aliases the application's other names, in upper case
 * @param length the time since the application lost its last living instance
 * @param crashedFor how much longer the application counts as crashed
 * @param askedFor how much longer the node assumes that a caller still looks up the application
 * @param keptFor how much longer the node remembers the application, so that a look-up of it counts as an outage
 */
public record Absence(
        StoredName application,
        List<String> aliases,
        Instant since,
        Duration length,
        Duration crashedFor,
        Duration askedFor,
        Duration keptFor) {}
