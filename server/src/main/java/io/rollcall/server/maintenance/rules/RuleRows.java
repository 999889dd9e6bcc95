package io.rollcall.server.maintenance.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Some or all rows of a {@link RuleTable}, for a peer or the disk.
 *
 * @param checksum of the whole table
 */
public record RuleRows(long checksum, List<MaintenanceRule> rows) {
    public String text() {
        return checksum + rows.stream().map(row -> "\n" + row.line()).collect(Collectors.joining());
    }

    /** Returns empty for a malformed text. Ignores words after the checksum, which a later release may add. */
    public static Optional<RuleRows> parse(RuleTable table, String text) {
        try {
            return text.lines()
                    .findFirst()
                    .map(first -> new RuleRows(
                            Long.parseLong(first.split(" ", 2)[0]),
                            text.lines()
                                    .skip(1)
                                    .map(line -> MaintenanceRule.parse(table, line))
                                    .toList()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    boolean isWhole() {
        return rows.stream().mapToLong(MaintenanceRule::hash).sum() == checksum;
    }
}
