package io.rollcall.server.registry.drains;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Some or all rows of a {@link DrainTable}, for a peer or the disk.
 *
 * @param checksum of the whole table
 */
public record DrainRows(long checksum, List<LastingDrain> rows) {
    public String text() {
        return checksum + rows.stream().map(row -> "\n" + row.line()).collect(Collectors.joining());
    }

    /** Returns empty for a malformed text. Ignores words after the checksum, which a later release may add. */
    public static Optional<DrainRows> parse(DrainTable table, String text) {
        try {
            return text.lines()
                    .findFirst()
                    .map(first -> new DrainRows(
                            Long.parseLong(first.split(" ", 2)[0]),
                            text.lines()
                                    .skip(1)
                                    .map(line -> LastingDrain.parse(table, line))
                                    .toList()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    boolean isWhole() {
        return rows.stream().mapToLong(LastingDrain::hash).sum() == checksum;
    }
}
