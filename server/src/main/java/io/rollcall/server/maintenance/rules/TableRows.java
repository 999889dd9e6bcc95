package io.rollcall.server.maintenance.rules;

import io.rollcall.server.registry.selectors.RuleTarget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of one {@link RuleTable}, with their checksum and their limits. Not thread-safe. */
final class TableRows {
    private static final int NAMESPACE_PART = 2;
    private static final int APPLICATION_PART = 10;

    private final Map<RuleTarget, MaintenanceRule> rows = new LinkedHashMap<>();
    private final Map<Limit, Long> usedBytes = new HashMap<>();
    private final Limit whole;
    private long checksum;

    /** The checksum without the ends of unknown rules. */
    private long knownChecksum;

    private record Limit(String owner, long bytes) {}

    TableRows(long maxBytes) {
        whole = new Limit("all namespaces", maxBytes);
    }

    @Nullable
    MaintenanceRule get(RuleTarget target) {
        return rows.get(target);
    }

    Stream<MaintenanceRule> stream() {
        return rows.values().stream();
    }

    /** Takes a newer row, also beyond the limits, because its writer has checked its own. */
    void merge(MaintenanceRule row) {
        MaintenanceRule stored = rows.get(row.target());
        if (stored == null || MaintenanceRule.NEWEST_LAST.compare(row, stored) > 0) {
            rows.put(row.target(), row);
            count(row, 1);
            if (stored != null) {
                count(stored, -1);
            }
        }
    }

    void removeObsolete(long now) {
        for (MaintenanceRule old : stream().filter(row -> row.isObsolete(now)).toList()) {
            rows.remove(old.target());
            count(old, -1);
        }
    }

    private void count(MaintenanceRule row, int sign) {
        long hash = sign * row.hash();
        long bytes = sign * row.bytes();
        checksum += hash;
        knownChecksum += row.until() == 0 ? 0 : hash;
        for (Limit limit : limits(row.target())) {
            usedBytes.merge(limit, bytes, Long::sum);
            usedBytes.remove(limit, 0L);
        }
    }

    private List<Limit> limits(RuleTarget target) {
        List<Limit> limits = new ArrayList<>();
        target.application()
                .ifPresent(app -> limits.add(new Limit("application " + app, whole.bytes / APPLICATION_PART)));
        // Only an operator of the whole node writes a rule for all namespaces.
        if (!target.isEverywhere()) {
            limits.add(new Limit("namespace " + target.namespace(), whole.bytes / NAMESPACE_PART));
        }
        limits.add(whole);
        return limits;
    }

    /** Names the owner of a limit, if these rows would use more than {@code percent} of it. */
    Optional<String> exceededBy(List<MaintenanceRule> written, int percent) {
        Map<Limit, Long> growth = new LinkedHashMap<>();
        for (MaintenanceRule row : written) {
            MaintenanceRule stored = rows.get(row.target());
            long more = row.bytes() - (stored == null ? 0 : stored.bytes());
            limits(row.target()).forEach(limit -> growth.merge(limit, more, Long::sum));
        }
        return growth.entrySet().stream()
                .filter(more -> more.getValue() > 0
                        && usedBytes.getOrDefault(more.getKey(), 0L) + more.getValue()
                                > more.getKey().bytes * percent / 100)
                .map(more -> more.getKey().owner)
                .findFirst();
    }

    /** Names the owners of the limits of which more than {@code percent} is used, among those of the wanted rows. */
    Stream<String> filledBeyond(int percent, Predicate<RuleTarget> isWanted) {
        return rows.keySet().stream()
                .filter(isWanted)
                .flatMap(target -> limits(target).stream())
                .filter(limit -> usedBytes.getOrDefault(limit, 0L) > limit.bytes * percent / 100)
                .map(Limit::owner);
    }

    long checksum() {
        return checksum;
    }

    long knownChecksum() {
        return knownChecksum;
    }

    long bytes() {
        return usedBytes.getOrDefault(whole, 0L);
    }
}
